// Behind the padlock: passkeys and codes, passwords for devices, a name on the Internet.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, it } from 'node:test';
import {
  button,
  card,
  field,
  goTo,
  moreButton,
  person,
  row,
  signIn,
  sure,
  visit,
} from '../browser.mjs';
import { run, until } from '../community.mjs';
import { apply, openSettings, turnOn } from '../forms.mjs';
import { webServer } from '../parts.mjs';
import { closed, looked, open, openSignedOut, PEOPLE, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const NAME = 'attic.cloudy.internal';
const PASSWORD = 'a long enough password 4';
const PROGRAMS = ['/usr/bin/caddy', '/usr/bin/oathtool', '/usr/sbin/haproxy'];
const lacking = PROGRAMS.find((one) => !existsSync(one));
const { app, factors: t, outside, people, relay } = words('en');

describe('The front door', { skip: lacking ? `needs ${lacking}` : false }, () => {
  let url;
  before(async () => {
    // The stage's browser takes any certificate; FrontDoorIT has browsers check them.
    url = `https://${NAME}:${stage.secure}`;
    const page = await open({ at: 'modules/web' });
    await openSettings(page, words('en'));
    await page.getByLabel(words('en').webForm.trusted[0]).check();
    await apply(page, words('en'));
    await closed(page, /409|503/);
    // The door has a login of its own while a site is not for everybody.
    await stage.attic.announce('Shop', stage.web.port);
    await until('it is closed', () => stage.attic.cloudy('web', 'allow', 'shop', '--people'));
  });

  async function newcomer(name, size, role = 'viewer') {
    await stage.attic.call('POST', '/v1/users', { name, role, password: PASSWORD });
    const state = { cookies: [], origins: [] };
    const page = (stage.last = await visit(stage.browser, { url }, { size, state }));
    // From the start page, a guest would go on to the family's page.
    await page.goto(`${url}/#/people/me`);
    await signIn(page, name, PASSWORD);
    await goTo(page, 'people/me');
    return page;
  }

  async function add(page, device) {
    await field(page, t.where).fill(device);
    await field(page, t.yours).fill(PASSWORD);
    await button(page, t.add).click();
    await row(page, device).waitFor();
  }

  async function backupCodes(page) {
    const shown = page.getByRole('status').filter({ hasText: t.keep });
    await shown.waitFor();
    const codes = await shown.locator('code').allInnerTexts();
    await button(shown, t.kept).click();
    return codes;
  }

  async function anew(page, path, login) {
    await page.context().clearCookies();
    await page.goto(url + path);
    if (!login) return;
    await page.fill('input[name=login]', login);
    await page.fill('input[name=password]', PASSWORD);
    await page.getByLabel(words('en').common.showTyped).check();
    await page.locator('input[name=password][type=text]').focus();
    await page.keyboard.press('Enter');
  }

  async function enter(page, login, password = PASSWORD) {
    await page.fill('[name=login]', login);
    await page.fill('[name=password]', password);
    await page.keyboard.press('Enter');
  }

  async function look(page, name) {
    for (const [size, width] of [
      ['desk', 1440],
      ['phone', 390],
    ]) {
      await page.setViewportSize({ width, height: 900 });
      await looked(page, `family/${name}`, size);
    }
  }

  const isIn = (page) => page.waitForSelector('#menu', { state: 'attached' });

  it('lets in by a passkey, and by the password alone no more', async () => {
    const page = await newcomer('nuria', 'desk');
    const cdp = await page.context().newCDPSession(page);
    await cdp.send('WebAuthn.enable');
    const { authenticatorId } = await cdp.send('WebAuthn.addVirtualAuthenticator', {
      options: {
        protocol: 'ctap2',
        transport: 'internal',
        hasResidentKey: true,
        hasUserVerification: true,
        isUserVerified: true,
      },
    });
    await button(page, t.addPasskey).click();
    await add(page, 'laptop');
    await looked(page, 'people/me-passkey', 'desk');
    const codes = await backupCodes(page);
    for (const path of ['/', '/.cloudy/login']) {
      await anew(page, path, 'nuria');
      await page.fill('input[name=otp]', codes.pop());
      await page.keyboard.press('Enter');
      await isIn(page);
    }
    for (const path of ['/', '/.cloudy/login']) {
      for (const login of ['', 'nuria']) {
        await anew(page, path, login);
        await page
          .locator('input[name=password]')
          .waitFor({ state: login ? 'detached' : 'visible' });
        assert.ok(!(await page.context().cookies()).some((one) => /cloudy$/.test(one.name)));
        await looked(page, `signing${path}${login}`, 'desk');
        await button(page, app.usePasskey).click();
        await isIn(page);
      }
    }
    await cdp.send('WebAuthn.setResponseOverrideBits', { authenticatorId, isBogusSignature: true });
    await anew(page, '/');
    await button(page, app.usePasskey).click();
    await page.getByRole('alert').getByText('is not registered here').waitFor();
    await closed(page, /401|403|503/);
  });

  it('asks for the code of an app, until an admin resets that', async () => {
    const page = await newcomer('pau', 'phone');
    await button(page, t.addCode).click();
    const key = await card(page, t.title).locator('code').textContent();
    // Each is good once, so they are those of a phone that runs ahead.
    const code = async (ahead) =>
      (await run('oathtool', ['--totp', '-b', key, '-N', `${ahead} seconds`])).stdout.trim();
    await field(page, t.shows).fill(await code(0));
    await looked(page, 'people/me-code', 'phone');
    await add(page, 'telephone');
    await looked(page, 'people/me-backup-codes', 'phone');
    const first = await backupCodes(page);
    await button(page, t.renew).click();
    await field(page, t.yours).fill(PASSWORD);
    await button(page, t.replace).click();
    assert.notDeepEqual(await backupCodes(page), first);
    for (const [path, ahead] of [
      ['/', 30],
      ['/.cloudy/login', 60],
    ]) {
      await anew(page, path, 'pau');
      await page.fill('input[name=otp]', await code(600));
      await page.keyboard.press('Enter');
      await page.getByRole('alert').getByText('The code is wrong').waitFor();
      await looked(page, `signing${path}code`, 'phone');
      await page.fill('input[name=otp]', await code(ahead));
      await page.keyboard.press('Enter');
      await isIn(page);
    }
    const admin = await open({ at: 'people/users', size: 'phone' });
    await admin.getByLabel(t.require).click();
    await admin.getByRole('alert').getByText('your own account first').waitFor();
    await field(admin, t.lost).fill('pau');
    await looked(admin, 'people/users-factors', 'phone');
    await sure(admin, button(admin, t.reset), t.reset, t.resetLoses('pau'));
    await admin.getByRole('status').getByText(t.resetLoses('pau')).waitFor();
    await anew(page, '/', 'pau');
    await isIn(page);
    await closed(admin, /409/);
    await closed(page, /401|403|503/);
  });

  it('has a password for each device, shown once', async () => {
    const page = await newcomer('laia', 'phone');
    const devices = card(page, t.devices);
    await field(devices, t.device).fill('Laia’s TV');
    await button(devices, t.make).click();
    assert.match(await devices.locator('code').first().textContent(), /^\w{5}(-\w{5}){3}$/);
    const made = row(page, 'Laia’s TV');
    await made.waitFor();
    await looked(page, 'people/me-device', 'phone');
    await sure(page, button(made, people.revoke), people.revoke, t.revokeLoses('Laia’s TV'));
    await made.waitFor({ state: 'detached' });
    await closed(page, /401|403|503/);
  });

  it('shows guests the apps that they may open, and no others', async () => {
    const page = await newcomer('avia', 'phone', 'guest');
    const shop = page.getByRole('link', { name: 'Shop' });
    await page.getByRole('link', { name: people.myApps }).click();
    await page.waitForURL('**/.cloudy/apps');
    await shop.waitFor();
    await looked(page, 'guest', 'phone');
    await page.setViewportSize({ width: 1440, height: 900 });
    await looked(page, 'guest', 'desk');
    await stage.attic.cloudy('web', 'allow', 'shop', 'admin');
    await page.reload();
    assert.equal(await shop.count(), 0);
    await stage.attic.cloudy('web', 'allow', 'shop', '--people');
    await closed(page);
  });

  it('lists under People what each person can open', async () => {
    const { attic } = stage;
    const roles = { tia: 'guest', biel: 'guest', hug: 'tenant', cesc: 'guest' };
    for (const [name, role] of Object.entries(roles))
      await attic.call('POST', '/v1/users', { name, role, password: PASSWORD });
    await attic.call('PUT', '/v1/users/cesc/locked', { locked: true });
    const closeToFamily = async (name, ...rule) => {
      const { port, stop } = await webServer(join(stage.folder, name));
      stage.parts.push({ stop });
      await attic.announce(name, port);
      await until('it is closed', () => attic.cloudy('web', 'allow', name.toLowerCase(), ...rule));
    };
    await closeToFamily('Chess', 'biel');
    await closeToFamily('Minutes', '--group', 'cn=ops,dc=example,dc=org');
    for (const login of [PEOPLE.operator, PEOPLE.viewer]) {
      const theirs = await openSignedOut();
      await signIn(theirs, login, PEOPLE.password);
      await closed(theirs);
    }

    const page = await open({ at: 'people' });
    const opens = (login, titles) =>
      until(`${login} opens [${titles}]`, async () => {
        const shown = await row(page, new RegExp(login, 'i')).locator('.site').allInnerTexts();
        assert.deepEqual(
          shown.map((text) => text.split('\n').at(-1)),
          titles,
        );
        return true;
      });
    await opens('biel', ['Chess', 'Shop']);
    const biel = await person(page, 'biel');
    await button(biel, people.friend).click();
    await opens('biel', ['Chess']);
    await opens('^tia', ['Shop']);
    await opens('^hug', []);
    await opens('^cesc', []);
    await opens(PEOPLE.operator, ['Minutes', 'Shop']);
    await opens(
      `${PEOPLE.viewer}.*${people.meansOf.ldap}|${people.meansOf.ldap}.*${PEOPLE.viewer}`,
      ['Shop'],
    );
    assert.equal(await button(page, people.lock).count(), 1, 'only the open row has actions');
    await look(page, 'people');
    await button(biel, people.family).click();
    await opens('biel', ['Chess', 'Shop']);
    for (const name of ['chess', 'minutes']) {
      await attic.cloudy('web', 'allow', name, '--everybody');
      await attic.call('DELETE', `/v1/announcements/website-${name}`);
    }
    await closed(page);
  });

  it('remembers a device and shows what to type, until each is revoked', async () => {
    const page = await newcomer('oriol', 'phone', 'guest');
    const link = (name) => page.getByRole('link', { name }).first();
    await stage.attic.call('POST', '/v1/agent/settings', { title: 'Cal Oriol' });
    await anew(page, '/.cloudy/apps');
    await page.getByRole('heading', { name: 'Cal Oriol' }).waitFor();
    await page.getByLabel('Remember this device').check();
    await look(page, 'login');
    await enter(page, 'oriol');
    await page.getByText('signed in as').waitFor();
    await page.getByRole('heading', { name: 'Cal Oriol' }).waitFor();
    await look(page, 'apps');
    await stage.attic.call('POST', '/v1/agent/settings', { title: 'attic' });
    await page.locator('li', { hasText: 'Shop' }).getByText('Phone or TV').click();
    await page.fill('[name=name]', 'Television');
    await button(page, 'Show what to type').click();
    const address = await page.locator('#device-address').textContent();
    await look(page, 'connect');
    const television = await stage.browser.newPage({ ignoreHTTPSErrors: true });
    const isLetIn = async () => !(await television.goto(address)).url().includes('/login');
    assert.ok(await isLetIn());
    await link('See the apps').click();
    await link('My account').click();
    const revoke = (text) => page.locator('li', { hasText: text }).getByRole('button').click();
    await page.getByText('Remembered since').waitFor();
    await look(page, 'account');
    const cookies = await page.context().cookies();
    assert.ok(cookies.find(({ name }) => name === '__Host-cloudy').expires > 0);
    await revoke('Television');
    await page.getByRole('status').waitFor();
    assert.ok(!(await isLetIn()));
    await television.close();
    await revoke('Remembered');
    await page.locator('[name=login]').waitFor();
    await closed(page, /401|404/);
  });

  it('changes a password on the family’s page only with the current one', async () => {
    const page = await newcomer('quim', 'phone', 'guest');
    await stage.attic.cloudy('device', 'add', 'quim', 'phone');
    await page.goto(`${url}/.cloudy/account`);
    for (const [current, role] of [
      ['not it', 'alert'],
      [PASSWORD, 'status'],
    ]) {
      await page.fill('[name=current]', current);
      await page.fill('[name=password]', `${PASSWORD} more`);
      await button(page, 'Change password').click();
      await page.getByRole(role).waitFor();
    }
    await page.getByText('If you lost one, revoke it below').waitFor();
    await page.context().clearCookies();
    const link = `https://shop.${NAME}:${stage.secure}/?a=1#/album/7`;
    await page.goto(link);
    await enter(page, 'quim', `${PASSWORD} more`);
    await page.waitForURL(link);
    await closed(page, /400|401|404|^request to https:\/\/shop\./);
  });

  it('keeps what an app stores in the browser from the next person', async () => {
    const page = await newcomer('rosa', 'phone', 'guest');
    await stage.attic.call('POST', '/v1/users', {
      name: 'sara',
      role: 'guest',
      password: PASSWORD,
    });
    const shop = url.replace('//', '//shop.');
    await page.goto(shop);
    await page.evaluate(() => (localStorage.token = document.cookie = 'token=rosa'));
    for (const [who, kept] of [
      ['sara', ['', null]],
      ['rosa', ['', 'token=rosa']],
    ]) {
      await page.goto(`${shop}/.cloudy/logout`);
      await page.getByRole('button').click();
      await page.getByText('signed out').waitFor();
      await page.goto(shop);
      await enter(page, who);
      await page.waitForFunction(
        () =>
          location.host.startsWith('shop.') &&
          performance.getEntriesByType('navigation')[0].responseStatus === 200,
      );
      assert.deepEqual(
        await page.evaluate(() => [document.cookie, localStorage.getItem('token')]),
        kept,
      );
    }
    await closed(page, /401|404|409|^request to https:\/\/shop\./);
  });

  it('asks a relay for a public name, which agrees, and one press ends it', async () => {
    const page = await open({ at: 'modules/relay', size: 'phone' });
    await turnOn(page, 'relay', words('en'));
    await goTo(page, 'modules/web');
    const names = card(page, outside.title);
    await names.locator('summary').click();
    await field(names, outside.name).fill('Shop.example.org');
    await names.getByLabel(outside.by('attic')).check();
    await looked(page, 'modules/web-outside', 'phone');
    await button(names, outside.open).click();
    await names.getByText(outside.waits).waitFor();
    await goTo(page, '');
    // Warnings that earlier tests have caused may push the request under "more".
    const more = moreButton(page.locator('.near'));
    await until('the home page shows the request', async () => {
      if (await more.isVisible()) await more.click();
      return page.getByText(relay.wish('attic')).isVisible();
    });
    await goTo(page, 'modules/relay');
    await button(page, relay.allow).waitFor();
    await looked(page, 'modules/relay', 'phone');
    await button(page, relay.allow).click();
    await row(page, 'shop.example.org').getByText(relay.led, { exact: true }).waitFor();
    await goTo(page, 'modules/web');
    // The issuer of this stage never answers; RelayIT has one that does.
    await names.getByText(outside.uncertified).waitFor();
    await page.setViewportSize({ width: 1440, height: 900 });
    await looked(page, 'modules/web-outside', 'desk');
    await button(names, outside.off).click();
    await until(
      'the relay leads it no more',
      async () => (await stage.attic.get('/v1/modules/relay/names')).names[0].state === 'away',
    );
    await closed(page, /409|503/);
  });
});

describe('The time', { skip: existsSync('/usr/sbin/chronyd') ? false : 'needs chrony' }, () => {
  it('is compared, and the page says how this clock goes', async () => {
    const page = await open({ at: 'modules/time', size: 'phone' });
    await turnOn(page, 'time', words('en'));
    await page.getByText('It is right.').waitFor();
    await looked(page, 'modules/time', 'phone');
    await closed(page, /409|503/);
  });
});
