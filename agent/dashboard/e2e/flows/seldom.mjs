// Ten tasks of now and then, each in few presses.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, it } from 'node:test';
import { button, card, field, moreButton, row } from '../browser.mjs';
import { run, until } from '../community.mjs';
import { modulesOn, savedApp } from '../filled.mjs';
import { count } from '../hands.mjs';
import { docker, pushed } from '../parts.mjs';
import { closed, IMAGE, looked, open, plugIn, publish, stage, workOver } from '../stage.mjs';
import { words } from '../words.mjs';

const t = words('en');
const SYNC = '/v1/modules/syncthing';
/** An image that no registry has. */
const CARRIED = '127.0.0.1:5000/carried/radio:1';
const PASSWORD = 'a long enough password 8';
const LAST_WEEK = new Date(Date.now() - 7 * 86_400_000);

let disk;
let edition = 1;

const link = (within, name) => within.getByRole('link', { name });
const confirm = (hand, page, word) => hand.press(button(page.getByRole('dialog'), word));

async function done(path, body = {}, method = 'POST') {
  const { id } = await stage.attic.call(method, path, body);
  await workOver();
  const job = await stage.attic.get(`/v1/jobs/${id}`);
  assert.equal(job.state, 'done', job.problem?.detail);
}

function stack(name, service) {
  const a = {
    image: IMAGE,
    init: true,
    volumes: ['data:/data'],
    command: [
      'sh',
      '-c',
      'test -e /data/roof.txt || echo tiles >/data/roof.txt; exec httpd -f -p 80',
    ],
    ...service,
  };
  return done('/v1/stacks', {
    name,
    files: { 'compose.yaml': JSON.stringify({ services: { a }, volumes: { data: {} } }) },
  });
}

/** Signs the catalogue with another version of its notes. */
async function newEdition() {
  edition++;
  await publish(edition, `${edition}.0`, {
    name: 'MORE',
    type: 'boolean',
    label: { en: 'More' },
    default: 'false',
  });
  await done('/v1/catalogues/near/refresh');
}

/** A disk of Linux, as if on USB. */
async function plugDisk() {
  disk = join(stage.folder, 'Big');
  mkdirSync(disk);
  await run('mkfs.ext4', ['-q', `${disk}.img`, '200M']);
  await run('mount', ['-o', 'loop', `${disk}.img`, disk]);
  stage.parts.push({ stop: () => run('umount', ['--lazy', disk]) });
  plugIn(disk);
}

async function carryRadio() {
  const folder = join(stage.folder, 'site/radio');
  mkdirSync(folder);
  const about = {
    id: 'radio',
    version: '1',
    title: { en: 'Radio' },
    tagline: { en: 'Of the square' },
    description: { en: 'Live.' },
    category: 'media',
    licence: 'MIT',
    memory: '16m',
    disk: '16m',
  };
  writeFileSync(join(folder, 'app.yaml'), JSON.stringify(about));
  writeFileSync(
    join(folder, 'compose.yaml'),
    JSON.stringify({
      services: {
        a: { image: CARRIED, init: true, network_mode: 'none', command: ['sleep', '9999'] },
      },
    }),
  );
  await newEdition();
  await docker('tag', IMAGE, CARRIED);
  await stage.attic.cloudy('app', 'carry', 'radio', '--catalogue', 'near', '--to', disk);
  await docker('rmi', CARRIED);
}

/** Roof stands for the phone. */
async function pairPhone() {
  const { attic, roof } = stage;
  await until('they know each other', () =>
    roof.call('POST', `${SYNC}/sync`, { node: 'attic', folder: 'first' }),
  );
  const { device } = await until(
    'attic is asked',
    async () => (await attic.get(`${SYNC}/pending`)).devices[0],
  );
  await attic.call('POST', `${SYNC}/pending/accept`, { device });
}

async function prepare() {
  const { attic, folder } = stage;
  await savedApp();
  await modulesOn(['web', 'graphs', 'syncthing']);
  writeFileSync(`${folder}/words`, 'bread and honey\n');
  const root = [`${folder}/root.p12`, `--password-file=${folder}/words`];
  await attic.cloudy('web', 'root', 'create', ...root);
  await until('it is signed', () => attic.cloudy('web', 'sign', 'attic', '--root', ...root));
  await attic.call('POST', '/v1/users', { name: 'pere', role: 'viewer', password: PASSWORD });
  await plugDisk();
  await carryRadio();
  await stack('album', {
    ports: ['18099:80'],
    labels: {
      'cloudy.service.type': 'website',
      'cloudy.service.name': 'Album',
      'cloudy.service.port': '80',
    },
  });
  await until('it has a site', () => attic.cloudy('web', 'allow', 'album', '--people'));
  await done('/v1/backups', { stack: 'album' });
  await pairPhone();
}

async function toApp(hand, page, name) {
  await hand.press(link(page, t.overview.manage));
  await hand.press(page.getByRole('link', { name, exact: true }));
}

const TASKS = {
  'free disk space': [
    4,
    async (hand, page) => {
      await hand.go(t.app.pages.box);
      await hand.press(link(page.getByRole('main'), t.app.pages.space));
      await row(page, t.space.data('album')).waitFor();
      await hand.look('space');
      await hand.press(button(page, t.space.prune));
      await confirm(hand, page, t.containers.prune);
      await page.getByText(/MiB were freed/).waitFor();
    },
    async () => {
      await pushed('127.0.0.1:5000/old/radio:1', stage.folder);
      await done('/v1/images', { image: '127.0.0.1:5000/old/radio:1' });
    },
  ],
  'get one file out of a backup': [
    3,
    async (hand, page) => {
      await hand.go(t.app.pages.backups);
      await page.locator('.night:not(.gap)').first().waitFor();
      await hand.look('backups');
      await hand.press(link(page, `${t.nights.oneFile}: album`));
      const begun = page.waitForEvent('download');
      await hand.press(link(page, /roof/));
      assert.equal(readFileSync(await (await begun).path(), 'utf8'), 'tiles\n');
    },
  ],
  'update all apps': [
    3,
    async (hand, page) => {
      const update = button(page, t.overview.updateAll);
      const more = moreButton(page.locator('.near'));
      // The doctor's lines come last, and may push the button under "more".
      await page
        .locator('.near')
        .getByText(/^Backup/)
        .first()
        .waitFor();
      await update.or(more).waitFor();
      await page.locator('.glance time').waitFor();
      await hand.look('home');
      if (await more.isVisible()) await hand.press(more);
      await hand.press(update);
      await confirm(hand, page, t.overview.updateAll);
      await until(
        'it is updated',
        async () => (await stage.attic.get('/v1/stacks/recipes')).app.version === `${edition}.0`,
      );
      await workOver();
    },
    newEdition,
  ],
  'rename the box': [
    2,
    async (hand, page) => {
      await hand.go(t.app.pages.box);
      await hand.write(field(page, t.doctor.called), 'Cal Pere');
      await hand.press(button(card(page, t.doctor.node), t.common.save));
      await link(page.getByRole('banner'), 'Cal Pere').waitFor();
      await until('a neighbour knows', async () =>
        (await stage.roof.text('/v1/members')).includes('Cal Pere'),
      );
    },
  ],
  'let a friend into one app': [
    4,
    async (hand, page) => {
      await toApp(hand, page, 'album');
      const access = card(page, t.access.title);
      await hand.write(field(access, t.access.friend), 'Joan');
      await hand.press(button(access, t.access.invite));
      const code = await access.locator('.invitation').innerText();
      await hand.look('app');
      await stage.attic.call('POST', '/v1/welcome', {
        code,
        login: 'joan',
        password: PASSWORD,
      });
      // The directory has another joan.
      const { accounts } = await stage.attic.get('/v1/accounts');
      assert.ok(accounts.find((one) => one.name === 'joan-2').friend, 'he is of the household');
      await until('the friend may open it', async () => {
        const { sites } = await stage.attic.get('/v1/modules/web/sites');
        return sites.find((one) => one.stack === 'album').allow.logins.includes('joan-2');
      });
      await access.getByRole('checkbox', { name: 'joan-2', exact: true, checked: true }).waitFor();
      await access.getByRole('checkbox', { name: 'joan', exact: true, checked: false }).waitFor();
    },
  ],
  'help with a forgotten password': [
    3,
    async (hand, page) => {
      await hand.go(t.app.pages.people);
      await hand.press(row(page, 'pere').first().locator('summary'));
      await hand.look('people');
      await hand.press(button(page, t.people.forgotten));
      await page.locator('.invitation').waitFor();
    },
  ],
  'take photos from a phone, keep them, and have them as of yesterday': [
    6,
    async (hand, page) => {
      const [here, phone] = [stage.attic, stage.roof].map(
        (one) => `${one.folder}/state/services/syncthing/data/camera`,
      );
      const scan = () => stage.roof.call('POST', `${SYNC}/folders/camera/scan`, {});
      const shows = (text) => until(text, () => readFileSync(`${here}/feast.jpg`, 'utf8') === text);
      for (const name of ['feast.jpg', 'roof.jpg']) {
        writeFileSync(`${phone}/${name}`, 'good');
        utimesSync(`${phone}/${name}`, LAST_WEEK, LAST_WEEK);
      }
      await scan();
      await hand.press(link(page.locator('.apps'), 'Folder sync'));
      await page.getByRole('img', { name: t.syncthing.scanIt }).waitFor();
      await hand.press(button(row(page, 'camera'), t.syncthing.take));
      const folder = row(card(page, t.syncthing.folders), 'camera');
      await shows('good');
      await until('both are here', () => existsSync(`${here}/roof.jpg`));
      await hand.tick(folder.getByLabel(t.syncthing.keep));
      await until('it keeps', async () =>
        (await stage.attic.get(`${SYNC}/folders`)).folders.some(
          (one) => one.label === 'camera' && one.keeps,
        ),
      );
      rmSync(`${phone}/roof.jpg`);
      await scan();
      writeFileSync(`${phone}/feast.jpg`, 'spoilt');
      await scan();
      await shows('spoilt');
      await hand.press(folder.locator('summary', { hasText: t.syncthing.past }));
      await hand.look('folders');
      await hand.press(button(folder, t.syncthing.bringBack));
      await confirm(hand, page, t.syncthing.bringBack);
      await shows('good');
      assert.ok(existsSync(`${here}/roof.jpg`));
    },
    () => stage.roof.call('POST', `${SYNC}/sync`, { node: 'attic', folder: 'camera' }),
  ],
  'see which link is busiest, and what goes over it': [
    3,
    async (hand, page) => {
      await hand.go(t.app.pages.box);
      await hand.press(link(page.locator('main > .tabs'), 'Network graphs'));
      const first = row(card(page, t.graphs.links), 'bit/s').first();
      await first.waitFor();
      await hand.look('links');
      await hand.press(first.getByRole('button'));
      await page
        .getByRole('region', { name: 'lo', exact: true })
        .locator('canvas')
        .first()
        .waitFor();
    },
  ],
  'move an app to a bigger disk': [
    4,
    async (hand, page) => {
      await toApp(hand, page, 'large');
      await hand.press(button(row(card(page, t.space.where), 'Big'), t.space.move));
      await confirm(hand, page, t.space.move);
      await card(page, t.space.where).locator('> p').getByText('Big').waitFor();
      await workOver();
      const { stdout } = await run('find', [disk, '-path', '*large*/roof.txt']);
      assert.equal(readFileSync(stdout.trim(), 'utf8'), 'tiles\n');
    },
    () => stack('large', { network_mode: 'none' }),
  ],
  'install an app from a stick, without Internet': [
    3,
    async (hand, page) => {
      await hand.press(link(page, t.overview.add));
      await row(page, t.apps.onStick).waitFor();
      await hand.look('store');
      await hand.press(link(row(page, t.apps.onStick), 'Radio'));
      await hand.press(button(page, t.apps.install));
      await page.locator('.lead').getByText(t.common.ok).waitFor();
      await workOver();
    },
  ],
};

describe('tasks of now and then', { skip: IMAGE ? false : 'needs a container engine' }, () => {
  before(prepare);
  count(TASKS);

  it('leave no ids on Home', async () => {
    await stage.attic.cloudy('web', 'allow', 'album', 'nobody-yet');
    await until('it is an issue', async () =>
      (await stage.attic.text('/v1/issues')).includes('access to container-album-a'),
    );
    const page = await open();
    const needs = card(page, t.overview.needs);
    await needs
      .getByText(/^Backup|Album/)
      .first()
      .waitFor();
    const more = moreButton(needs);
    if (await more.isVisible()) await more.click();
    await needs.getByText('nobody-yet').waitFor();
    assert.doesNotMatch(await page.getByRole('main').innerText(), /container-|recipes/);
    await needs.getByText('Access to Album').first().waitFor();
    await looked(page, 'home-names', 'desk');
    await closed(page);
  });
});
