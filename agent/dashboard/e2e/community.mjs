// A community of real agents on loopback, for the dashboard to show.
import { execFile, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect, createServer } from 'node:net';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const CLOUDY = resolve(dirname(fileURLToPath(import.meta.url)), '../../target/cloudy/bin/cloudy');
/** Characters of a log that a failure tells. */
const MOST_TOLD = 2000;
export const run = promisify(execFile);

/** Ports that somebody was given, and may not have opened yet. */
const given = new Set();

function isFree(port) {
  return new Promise((answer) => {
    const server = createServer().on('error', () => answer(false));
    server.listen(port, '127.0.0.1', () => server.close(() => answer(true)));
  });
}

/**
 * Returns ports of loopback that nobody has, all different. They are below the ephemeral ones,
 * which the kernel may give to another program before they are opened.
 */
export async function freePorts(count) {
  const ports = [];
  while (ports.length < count) {
    const port = randomInt(12_000, 18_000); // Apps and video have higher ones.
    if ((await isFree(port)) && !given.has(port)) {
      given.add(port);
      ports.push(port);
    }
  }
  return ports;
}

/** Asks again, ever more seldom, until it is so; fails with what was seen last. */
export async function until(what, probe, millis = Number(process.env.CLOUDY_PATIENCE ?? 120_000)) {
  const end = Date.now() + millis;
  let last;
  for (let pause = 100; Date.now() < end; pause = Math.min(pause + 20, 1000)) {
    try {
      const found = await probe();
      if (found) return found;
    } catch (error) {
      last = error;
    }
    await new Promise((later) => setTimeout(later, pause));
  }
  throw new Error(`${what}: not within ${millis} ms; ${last ?? ''}`);
}

/** Runs the command `cloudy`, and returns what it prints: in DashboardIT's Java, if that listens. */
export async function cloudy(args, socket = '/nonexistent') {
  const { CLOUDY_COMMANDS: commands } = process.env;
  if (!commands) {
    const env = { ...process.env, CLOUDY_API: `unix:${socket}` };
    return (await run(CLOUDY, args, { env })).stdout;
  }
  const answer = connect(commands).end(JSON.stringify([socket, ...args]));
  const { out, failure } = JSON.parse(Buffer.concat(await answer.toArray()));
  if (failure) throw new Error(`cloudy ${args.join(' ')}: ${failure}`);
  return out;
}

/** One agent. */
export class Agent {
  /** `config` is what stands in its file beside what all have. */
  constructor(folder, name, gossip, api, config) {
    Object.assign(this, { folder, name, gossip, url: `http://127.0.0.1:${api}` });
    mkdirSync(folder, { recursive: true });
    // JSON is YAML.
    const file = {
      discovery: { mdns: false },
      api: { listen: `127.0.0.1:${api}`, socket: `${folder}/sock` },
      ...config,
      node: { name, data: `${folder}/state`, community: 'attics', ...config.node },
      gossip: { bind: `127.0.0.1:${gossip}`, profile: 'local', ...config.gossip },
    };
    writeFileSync(`${folder}/cloudy.yaml`, JSON.stringify(file, null, 1));
  }

  async start(javaOptions = '') {
    const log = openSync(`${this.folder}/log`, 'a');
    this.process = spawn(CLOUDY, ['agent', '--config', `${this.folder}/cloudy.yaml`], {
      stdio: ['ignore', log, log],
      env: { ...process.env, JAVA_OPTS: `${process.env.JAVA_OPTS ?? ''} ${javaOptions}` },
    });
    const ended = new Promise((_, failed) =>
      this.process.once('exit', (code) => failed(new Error(`${this.name} ended: ${code}`))),
    );
    const answers = until(
      `${this.name} answers`,
      () => existsSync(`${this.folder}/sock`) && this.get('/v1/members'),
    );
    await Promise.race([answers, ended]).catch((error) => {
      const told = readFileSync(`${this.folder}/log`, 'utf8').slice(-MOST_TOLD);
      throw new Error(`${error.message}. It says:\n${told}`);
    });
  }

  async stop(signal = 'SIGTERM') {
    if (this.process?.exitCode !== null) return;
    const gone = new Promise((exit) => this.process.once('exit', exit));
    this.process.kill(signal);
    await gone;
  }

  /** Runs the command `cloudy` against it, as root does. */
  cloudy(...args) {
    return cloudy(args, `${this.folder}/sock`);
  }

  /** Asks its API by its socket, as root does; fails if the answer is a refusal. */
  async call(method, path, body) {
    const text = await this.text(path, method, body);
    return text ? JSON.parse(text) : undefined;
  }

  async text(path, method = 'GET', body = undefined) {
    const sent = body === undefined ? '' : JSON.stringify(body);
    const options = {
      socketPath: `${this.folder}/sock`,
      method,
      path,
      headers: sent
        ? { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(sent) }
        : {},
    };
    const { status, text } = await new Promise((answered, failed) => {
      const asked = request(options, (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (part) => (text += part));
        response.on('end', () => answered({ status: response.statusCode, text }));
      });
      asked.on('error', failed);
      asked.end(sent);
    });
    if (status >= 400) throw new Error(`${method} ${path}: ${status} ${text}`);
    return text;
  }

  get(path) {
    return this.call('GET', path);
  }

  /** Announces a page; `more` is what it has beside a type, a name and a port. */
  announce(name, port, more = {}) {
    return this.call('POST', '/v1/announcements', {
      type: 'website',
      name,
      endpoints: [{ scheme: 'http', port, path: '/' }],
      check: { kind: 'none' },
      ...more,
    });
  }

  get password() {
    return readFileSync(`${this.folder}/state/auth/first-admin-password`, 'utf8').trim();
  }

  /** Stops what its modules run, which goes on without it otherwise. */
  async stopModules() {
    const { modules } = await this.get('/v1/modules');
    const running = modules.filter((one) => one.enabled && one.phase !== 'stopped');
    await Promise.all(running.map((one) => this.call('POST', `/v1/modules/${one.id}/stop`, {})));
  }
}
