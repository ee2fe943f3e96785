// A node that has some of everything there is a page for, made without the pages.
import { until } from './community.mjs';
import { docker, oldNode, oldServices } from './parts.mjs';
import { IMAGE, stage, STREAMER, workOver } from './stage.mjs';

const MODULES = [
  'syncthing',
  'squid',
  'graphs',
  'bind',
  'images',
  ...(STREAMER ? ['peerstreamer'] : []),
];

/** Turns on modules of attic: these, or all. */
export async function modulesOn(ids = MODULES) {
  for (const id of ids) {
    const path = `/v1/modules/${id}/config`;
    const config = await stage.attic.get(path);
    if (!config.enabled) await stage.attic.call('PUT', path, { ...config, enabled: true });
  }
}

/** Gives attic modules, a stack, an app, a backup, a container, and services of an old node. */
export async function fill() {
  const { attic, parts, web } = stage;
  await modulesOn();
  await attic.announce('Page of the attic', web.port);
  const services = oldServices([
    { s: 'Docker', d: 'Boxes', m: 'x.guifi.local', i: '10.9.9.9', p: '80', e: '', t: '' },
  ]);
  parts.push(await oldNode('shed', attic.gossip, { services }));
  await until('the old node is heard', async () =>
    (await attic.get('/v1/services?node=shed')).services.some((one) => one.type === 'Docker'),
  );
  if (!IMAGE) return;
  await savedApp();
  await docker('run', '-d', '--name', 'single', '--network', 'none', IMAGE, 'sleep', '10000');
}

/** Gives attic a catalogue, the app `recipes` from it, and a backup of that, unless it has them. */
export async function savedApp() {
  const { attic, web } = stage;
  if ((await attic.get('/v1/stacks')).stacks.some((one) => one.name === 'recipes')) return;
  await attic.cloudy('catalogue', 'add', `http://127.0.0.1:${web.port}/`);
  const values = { OWNER: 'Maria', PASSWORD: 'long enough for it' };
  await attic.call('POST', '/v1/apps/notes/install', {
    catalogue: 'near',
    name: 'recipes',
    values,
  });
  await workOver();
  await attic.call('POST', '/v1/backups', { stack: 'recipes' });
  await workOver();
}
