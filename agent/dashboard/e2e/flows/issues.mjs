// The doctor, alerts, Home, module health and metrics, on a node with nothing wrong but what is broken here.
import assert from 'node:assert/strict';
import {
  appendFileSync,
  chmodSync,
  existsSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { button, card, field, goTo, row, sure, visit } from '../browser.mjs';
import { Agent, cloudy, freePorts, until } from '../community.mjs';
import { looked, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const t = words('ca').overview;
const alerted = new Set();
const servers = [];
const messages = [];
let barn, mill, page, ports, key;

async function listen(port, answer = (_, response) => response.end()) {
  const server = createServer(answer);
  await new Promise((listening) => server.listen(port, '127.0.0.1', listening));
  const close = () => server.close().closeAllConnections();
  servers.push(close);
  return close;
}

async function webhook(request, response) {
  const { begun, over, text } = JSON.parse(Buffer.concat(await request.toArray()));
  messages.push(text);
  Object.keys(begun).forEach((subject) => alerted.add(subject));
  over.forEach((subject) => alerted.delete(subject));
  response.end();
}

/** Waits until every reader names exactly these subjects and failing modules. */
async function allSay(subjects, modules, text) {
  await until(`all say [${subjects}]`, async () => {
    const { checks } = await barn.get('/v1/doctor');
    const metrics = await barn.text('/metrics');
    const labels = (pattern) => [...metrics.matchAll(pattern)].map((found) => found[1]);
    const seen = {
      doctor: checks.filter((one) => /failing|warning/.test(one.state)).map((one) => one.name),
      list: (await barn.get('/v1/issues')).issues.map((one) => one.name),
      alerts: [...alerted],
      metrics: labels(/^cloudy_issue\{.*subject="(.*)"\} 1$/gm),
      health: (await barn.get('/v1/modules')).modules
        .filter((one) => one.health === 'failing')
        .map((one) => one.id),
      notOk: labels(/^cloudy_module_ok\{module="(.*)"\} 0$/gm),
    };
    assert.deepEqual(seen, {
      doctor: subjects,
      list: subjects,
      alerts: subjects,
      metrics: subjects,
      health: modules,
      notOk: modules,
    });
    return true;
  });
  await until(`Home says ${text}`, async () => {
    const shown = await card(page, t.needs).innerText();
    assert.match(shown, new RegExp(text));
    return true;
  });
  assert.equal(await page.getByText(t.needsNothing).count(), subjects.length ? 0 : 1);
}

// Home would offer the disk that an earlier flow has plugged in.
const options = () => `-Dcloudy.pace=30 -Dcloudy.devices=${barn.folder}/devices`;

const allWell = () => allSay([], [], t.needsNothing);

describe(
  'one list of issues',
  { skip: existsSync('/usr/bin/caddy') ? false : 'needs caddy' },
  () => {
    before(async () => {
      const names = [
        'barn',
        'barnApi',
        'mill',
        'millApi',
        'hook',
        'graphs',
        'http',
        'https',
        'shop',
      ];
      ports = Object.fromEntries(
        (await freePorts(names.length)).map((port, i) => [names[i], port]),
      );
      key = join(stage.folder, 'gossip.key');
      writeFileSync(key, await cloudy(['keygen']), { mode: 0o600 });
      await listen(ports.hook, webhook);
      const agent = (name, others, more) =>
        new Agent(join(stage.folder, name), name, ports[name], ports[`${name}Api`], {
          gossip: { join: others, encrypt_key_file: key },
          containers: { engine: '' },
          ...more,
        });
      mill = agent('mill', [`127.0.0.1:${ports.barn}`]);
      barn = agent('barn', [], {
        alerts: { to: [`http://127.0.0.1:${ports.hook}/`] },
        services: {
          graphs: { enabled: true, snpservices: { port: ports.graphs } },
          web: { enabled: true, http_port: ports.http, https_port: ports.https },
        },
      });
      await barn.start(options());
      page = await visit(stage.browser, barn, { locale: 'ca', size: 'phone' });
      rmSync(`${barn.folder}/state/auth/first-admin-password`);
      await page.reload();
    });

    after(async () => {
      servers.forEach((close) => close());
      await page?.context().close();
      await barn.stopModules();
      await Promise.all([barn.stop(), mill.stop()]);
    });

    it('is empty on a box that has no neighbours yet', async () => {
      await allWell();
      assert.equal(await card(page, t.nearby).count(), 0);
    });

    it('is empty on a healthy node, though a module has nothing to do', async () => {
      await mill.start();
      await card(page, t.nearby).waitFor();
      await allWell();
    });

    it('offers to end the agreements of a key that was replaced', async () => {
      const pin = { node: 'shed', key_fingerprint: 'old', claimed_fingerprint: 'new' };
      const nodes = [{ ...pin, agreements: ['tunnel'] }];
      const paths = /v1\/(trust|agreements\/end)$/;
      await page.route(paths, (route) => route.fulfill({ json: { nodes } }));
      await page.reload();
      await sure(page, button(card(page, t.needs), t.allow), t.allow, t.newKeyHow);
      await page.getByRole('dialog').getByText(t.oldKeyHow).waitFor();
      nodes.pop();
      const ended = page.waitForRequest('**/v1/agreements/end');
      await button(page.getByRole('dialog'), t.oldKeyEnd).click();
      assert.deepEqual((await ended).postDataJSON(), { node: 'old' });
      await allWell();
      await page.unroute(paths);
    });

    it('has a module whose port is taken', async () => {
      await barn.call('POST', '/v1/modules/graphs/stop', {});
      const free = await listen(ports.graphs);
      await assert.rejects(barn.call('POST', '/v1/modules/graphs/start', {}));
      await allSay(['module graphs'], ['graphs'], 'Definiu un altre snpservices.port');
      await looked(page, 'home-issue', 'phone');
      free();
      await barn.call('POST', '/v1/modules/graphs/start', {});
      await allWell();
    });

    it('has a service that ends', async () => {
      const end = await listen(ports.shop);
      await barn.announce('Shop', ports.shop, {
        check: { kind: 'tcp', interval: '1s', timeout: '1s', down: 1 },
      });
      end();
      await allSay(['service website-shop'], [], 'Shop');

      await barn.call('DELETE', '/v1/announcements/website-shop');
      await allWell();
    });

    it('has what a working module reports', async () => {
      const web = { enabled: true, http_port: ports.http, https_port: ports.https };
      await barn.call('PUT', '/v1/modules/web/config', {
        ...web,
        allow: { gone: { logins: ['admin'] } },
      });
      await allSay(['access to gone'], ['web'], /regla d.accés/);
      assert.equal((await barn.get('/v1/modules/web')).serving, true);
      await page.setViewportSize({ width: 1440, height: 900 });
      await looked(page, 'home-issue', 'desk');
      await barn.cloudy('web', 'allow', 'gone', '--everybody');
      await allWell();
    });

    it('has a secret that others can read', async () => {
      chmodSync(key, 0o644);
      await page.reload();
      await allSay(['permissions'], [], 'gossip.key');
      await card(page, t.needs).getByRole('button').click();
      await allWell();
    });

    it('has the guests of an earlier release, until the owner confirms each', async () => {
      const { people, remedies } = words('ca');
      await barn.stop();
      // An earlier release stored only such lines.
      const users = `${barn.folder}/state/auth/users`;
      const [admin] = /^admin:.*\n/m.exec(readFileSync(users, 'utf8'));
      for (const name of ['avia', 'quim'])
        appendFileSync(users, admin.replace('admin', name).replace(':admin:', ':guest:'));
      await barn.start(options());
      await page.reload();
      await card(page, t.needs).getByRole('link', { name: remedies.confirmGuests }).click();
      await page.getByText(people.confirmHow).waitFor();
      await looked(page, 'people-confirm', 'desk');
      await page.setViewportSize({ width: 360, height: 740 });
      await looked(page, 'people-confirm', 'phone');
      await button(row(page, 'avia'), people.family).click();
      await button(row(page, 'quim'), people.friend).click();
      await page.getByText(people.confirmHow).waitFor({ state: 'detached' });
      const { accounts } = await barn.get('/v1/accounts');
      assert.deepEqual(
        accounts.filter((one) => one.family).map((one) => one.name),
        ['admin', 'avia'],
      );
      await goTo(page, '');
      await allWell();
      await page.setViewportSize({ width: 1440, height: 900 });
    });

    it('is sent in the language that the owner chooses', async () => {
      const { alerts } = words('ca');
      await goTo(page, 'settings');
      await field(page, alerts.language).selectOption('ca');
      await button(page, alerts.send).click();
      await field(page, alerts.code).waitFor();
      assert.match(messages.at(-1), /això és una prova.*\nhttp:.*#\/doctor$/);
      await looked(page, 'alert-language', 'desk');
      await page.setViewportSize({ width: 360, height: 740 });
      await looked(page, 'alert-language', 'phone');
    });
  },
);
