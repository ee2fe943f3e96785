// One step of docs/first-day.md on a phone, for the install test: first-day.mjs HOME STEP
// The phone's files are in $HOME, with a line in `presses` for each press that the way takes.
import assert from 'node:assert/strict';
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { audit, button, card, field, launch, overflow, signIn, SIZES } from './browser.mjs';
import { until } from './community.mjs';
import { words } from './words.mjs';

const [home, step] = process.argv.slice(2);
const ADDRESS = '192.168.1.50';
const BOX = `https://${ADDRESS}:7000/`;
const PASSWORD = 'four words of the valley';
const PATIENCE = Number(process.env.CLOUDY_PATIENCE ?? 600_000);
const t = words('en');
process.chdir(process.env.HOME);
const read = (name) => readFileSync(name, 'utf8').trim();
const browser = await launch(['--no-proxy-server']);
const session = `session${home}`;
const page = await tab(existsSync(session) ? session : undefined);

async function tab(storageState, locale = 'en', userAgent = undefined) {
  const context = await browser.newContext({
    viewport: SIZES.phone,
    locale,
    userAgent,
    reducedMotion: 'reduce',
    storageState,
  });
  context.setDefaultTimeout(PATIENCE);
  return context.newPage();
}

const count = (what) => appendFileSync('presses', `${what}\n`);
const link = (name, within = page) => within.getByRole('link', { name }).first();
const marked = (title, mark) =>
  page.locator('summary', { hasText: title }).getByLabel(mark, { exact: true }).waitFor();
const isDone = (title) => marked(title, t.start.done);
const isOpen = (title) => marked(title, t.start.toDo);
const guide = () => page.goto(`${BOX}#/start`);

async function press(target) {
  await target.click();
  count(target);
}

async function save(target, name, from = page) {
  const [file] = await Promise.all([from.waitForEvent('download'), press(target)]);
  await file.saveAs(name);
}

async function look(name, at = page) {
  for (const size of process.env.CLOUDY_SHOTS ? ['desk', 'phone'] : []) {
    await at.setViewportSize(SIZES[size]);
    await at.evaluate(() => scrollTo(0, 0));
    await at.screenshot({
      path: `${process.env.CLOUDY_SHOTS}/${name}-${size}.png`,
      fullPage: true,
    });
  }
  assert.ok((await overflow(at)) <= 0, `${name} is wider than the phone`);
  assert.deepEqual(await audit(at), [], name);
}

/** Opens a step of the guide, unless it is the next one anyway. */
async function openStep(title) {
  await guide();
  await isDone(t.start.app);
  const summary = page.locator('.guide > details > summary', { hasText: title });
  if (!(await summary.evaluate((one) => one.parentElement.open))) await press(summary);
}

/** As after scanning the QR code. */
async function firstForm() {
  await page.goto(`${BOX}#${read(`code${home}`)}`);
  count('the browser’s warning: Advanced');
  count('the browser’s warning: Continue');
}

async function setUp(name) {
  await page.fill('[name=password]', PASSWORD);
  await page.fill('[name=name]', '?');
  await button(page, 'Set up').click();
  await page.getByRole('alert').getByText('The name needs').waitFor();
  await page.fill('[name=name]', name);
  await look(step);
  await press(button(page, 'Set up'));
  await page.getByText(t.start.lead).waitFor();
  await link(name).waitFor();
  await page.getByText(t.forgotten.keep).waitFor();
}

/** Her own password opens the app at that URL. */
async function nuriaReads(url) {
  const hers = await tab();
  await until(
    'the app asks who she is',
    async () => {
      await hers.goto(url);
      return hers.locator('[name=password]').isVisible();
    },
    PATIENCE,
  );
  await hers.fill('[name=login]', 'Núria');
  await hers.fill('[name=password]', PASSWORD);
  await hers.keyboard.press('Enter');
  await hers.waitForURL(url);
  await until(
    'she reads it',
    async () => /It works/.test(await (await hers.reload()).text()),
    PATIENCE,
  );
}

/** Returns the TCP ports of the box that take a connection from this device. */
async function openPorts() {
  const open = [];
  const attempt = (port) =>
    new Promise((done) => {
      const socket = connect(port, ADDRESS, () => void (open.push(port), socket.destroy()));
      socket.setTimeout(30_000, () => socket.destroy());
      socket.on('error', () => {}).on('close', done);
    });
  for (let first = 1; first < 65_536; first += 255)
    await Promise.all(Array.from({ length: 255 }, (_, more) => attempt(first + more)));
  return open;
}

/** Returns what a program gets, without a browser's cookies; nothing if that is not HTTP. */
async function fetched(url, cookie = '') {
  const client = await browser.newContext({ ignoreHTTPSErrors: true });
  const headers = { Accept: 'text/html', Cookie: cookie };
  return client.request.get(url, { headers, timeout: 15_000 }).then(
    (answer) => answer.text(),
    () => '',
  );
}

const STEPS = {
  async begin() {
    await firstForm();
    assert.equal(await page.locator('input:visible:not([type=checkbox])').count(), 3);
    await setUp('Cal Joan');
    await look('guide');
  },
  async app() {
    await guide();
    // It is not among the few that the guide shows.
    await press(link(t.start.chooseApp));
    await press(page.locator('a[href$="/static-site"]'));
    await page.getByText(t.apps.privateAtHome).waitFor();
    await look('install');
    await press(button(page, t.apps.forFamily));
    const open = page.locator('a.primary[href*="/.cloudy/open"]');
    await open.waitFor();
    await page.locator('main').getByText(t.common.ok, { exact: true }).first().waitFor();
    await look('app');
    const [app] = await Promise.all([page.context().waitForEvent('page'), press(open)]);
    await app.getByText('It works').waitFor();
    writeFileSync('app', app.url());
    await guide();
    await isDone(t.start.app);
  },
  async inviteRelative() {
    await openStep(t.start.family);
    await press(button(page, t.start.invite));
    writeFileSync('welcome', await page.locator('code', { hasText: '/welcome?' }).textContent());
    await isOpen(t.start.family);
    await look('family');
  },
  async relative() {
    const hers = await tab(undefined, 'ca');
    await hers.goto(read('welcome'));
    await hers.fill('[name=login]', 'Núria');
    await hers.fill('[name=password]', PASSWORD);
    await look('welcome', hers);
    await press(hers.getByRole('button'));
    await hers.locator('.apps .tile').waitFor();
    await look('her-apps', hers);
    await guide();
    await page.getByText(t.start.notOpened).waitFor();
    await isOpen(t.start.family);
    await press(hers.locator('.apps .tile'));
    await hers.getByText('It works').waitFor();
  },
  relativeAgain: () => nuriaReads(read('app')),
  /** Somebody has signed in to the apps and to the dashboard, each by itself. */
  async sharedTablet() {
    // With the phone's kind of browser, signing out would end the owner's session there too.
    const apps = await tab(undefined, 'en', 'Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0');
    const dashboard = await apps.context().newPage();
    const asks = (at) => at.locator('[name=password]').waitFor();
    const enterBoth = async () => {
      await apps.goto(read('app'));
      await apps.fill('[name=login]', 'admin');
      await apps.fill('[name=password]', PASSWORD);
      await apps.keyboard.press('Enter');
      await apps.getByText('It works').waitFor();
      await dashboard.goto(BOX);
      await signIn(dashboard, 'admin', PASSWORD);
    };
    await enterBoth();
    await button(dashboard, t.app.signOut).click();
    await asks(dashboard);
    await enterBoth();
    await apps.goto(`http://${ADDRESS}/.cloudy/logout`);
    await apps.getByRole('button').click();
    await apps.getByText('signed out').waitFor();
    await dashboard.reload();
    await asks(dashboard);
  },
  async family() {
    await guide();
    await isDone(t.start.family);
  },
  async stranger() {
    const ports = await openPorts();
    assert.ok(ports.includes(Number(new URL(read('app')).port)), `only ${ports} are open`);
    for (const url of ports.flatMap((port) =>
      ['http', 'https'].map((scheme) => `${scheme}://${ADDRESS}:${port}/`),
    ))
      assert.doesNotMatch(await fetched(url), /It works/, url);
    assert.match(await fetched(read('app')), /type="password"/);
    assert.doesNotMatch(await fetched(`http://${ADDRESS}/?all`), /static-site/);
  },
  async outsider() {
    assert.match(await fetched(read('app')), /only on this box's home network/);
  },
  async recorder() {
    await page.goto(`http://${ADDRESS}/`);
    await link('Recorder').click();
    await page.waitForFunction(() => globalThis.attack);
    const own = page.url();
    const attack = (other) => page.evaluate((urls) => globalThis.attack(...urls), [BOX, other]);
    await page.evaluate(() => fetch('/own', { method: 'POST' }));
    assert.equal(await attack(read('app')), '');
    assert.equal(read('by-proxy'), '');
    await page.goto(`http://${ADDRESS}:8099/`);
    assert.equal(await attack(own), '');
    assert.equal(read('posted'), '/own');
    assert.doesNotMatch(read('by-port'), /__Host-cloudy|cloudy_session/);
    await page.goto(`${BOX}v1/users`);
    assert.match(await page.innerText('body'), /nuria/);
    assert.doesNotMatch(await page.innerText('body'), /planted/);
  },
  async replay() {
    const [cookie] = read('by-port').split('\n');
    assert.match(cookie, /cloudy-home=/);
    assert.match(await fetched(read('app'), cookie), /type="password"/);
    const [, pass] = /cloudy-home=([^;]+)/.exec(cookie);
    assert.match(await fetched(`${BOX}v1/whoami`, `__Host-cloudy=${pass}`), /unauthenticated/);
  },
  async https() {
    await page.goto(`${BOX}#/apps/of/cloudy/vaultwarden`);
    await page.getByText(t.apps.httpsFirst).waitFor();
    await look('needs-https');
    await press(link(t.apps.setUpHttps));
    await press(button(page, t.device.turnOn));
    await field(page, t.web.name).fill('Vall del Ter');
    await field(page, t.web.passphrase).fill(PASSWORD);
    await field(page, t.web.again).fill(PASSWORD);
    await save(button(page, t.web.make), 'root.p12');
    await press(page.getByText('OpenWrt'));
    const [forward, rebind] = await page.locator('details details[open] code').allTextContents();
    writeFileSync('forward', forward);
    writeFileSync('rebind', rebind);
    await isOpen(t.device.https);
    await look('router');
  },
  async certificate() {
    await page.goto(`${BOX}#/start/names`);
    await page.getByText(t.device.routerWorks).waitFor();
    await isOpen(t.device.https);
    const [steps] = await Promise.all([
      page.context().waitForEvent('page'),
      press(link(t.web.phones)),
    ]);
    await save(link('Vall del Ter', steps), 'root.crt', steps);
  },
  async byName() {
    await guide();
    await isDone(t.device.https);
    await page.goto(BOX);
    const url = await page
      .locator('.apps a[href^="https://static-site."]')
      .first()
      .getAttribute('href');
    writeFileSync('name', url);
    await look('home');
    await nuriaReads(url);
  },
  /** Without the name and home network access, Open uses the port, and that closes only with that access. */
  async cannotLockOut() {
    await page.context().clearCookies();
    await page.goto('about:blank');
    await page.goto(`${BOX}#/stacks/of/static-site`);
    await signIn(page, 'admin', PASSWORD);
    const access = card(page, t.access.title);
    await access.getByRole('combobox').selectOption('everybody');
    await button(access, t.access.save).click();
    await button(access, t.access.reopen).click();
    await page.route('**/.cloudy/door', (route) => route.abort());
    await page.reload();
    await page.locator('a.primary[href^="http://192.168.1.50:"]').waitFor();
    await access.getByRole('combobox').selectOption('people');
    await access.getByText(t.access.around).waitFor();
    await button(access, t.access.save).click();
    await page.getByText(t.access.atHomeHow).waitFor();
    await page.keyboard.press('Escape');
    await page.getByText(t.access.lockedOut).waitFor();
    await button(access, t.access.save).click();
    await button(page.getByRole('dialog'), t.access.atHome).click();
    await page.locator('a.primary[href*="/.cloudy/open"]').waitFor();
    await access.getByText(t.access.around).waitFor({ state: 'detached' });
  },
  /** The owner lets a program without an account in by each exception, and takes it back. */
  async exceptions() {
    await page.goto(`${BOX}#/stacks/of/static-site`);
    const access = card(page, t.access.title);
    const reads = (url, wanted) =>
      until(
        `${url} is ${wanted ? 'open' : 'closed'}`,
        async () => /It works/.test(await fetched(url)) === wanted,
        PATIENCE,
      );
    await access.getByText(t.access.ownLogin).click();
    await button(access, t.access.ownLoginOn).click();
    await button(page.getByRole('dialog'), t.access.ownLoginOn).click();
    const [homeUrl] = /http:\S+\//.exec(await access.getByText(/ at http:/).innerText());
    await reads(homeUrl, true);

    await access.locator('summary', { hasText: t.access.ports }).click();
    const keep = access.locator('[name=open]');
    const portUrl = `http://${ADDRESS}:${await keep.getAttribute('value')}/`;
    await reads(portUrl, false);
    await keep.check();
    await button(access, t.access.savePorts).click();
    await reads(portUrl, true);
    await access.locator('[name=open][checked]').waitFor();
    await look('exceptions');

    await button(access, t.access.ownLoginOff).click();
    await reads(homeUrl, false);
    await keep.uncheck();
    await button(access, t.access.savePorts).click();
    await access.locator('[name=open]:not([checked])').waitFor({ state: 'attached' });
    await reads(portUrl, false);
  },
  async alerts() {
    await openStep(t.alerts.title);
    await field(page, t.alerts.to).fill('http://10.1.2.254:8025/');
    await press(button(page, t.alerts.send));
    await field(page, t.alerts.code).fill('0000');
    await button(page, t.alerts.confirm).click();
    await page.getByText('No test message has this code').waitFor();
    await isOpen(t.alerts.title);
    await look('alerts');
    await field(page, t.alerts.code).fill(/code is (\d+)/.exec(read('alerts'))[1]);
    await press(button(page, t.alerts.confirm));
    await isDone(t.alerts.title);
  },
  async beginCommunity() {
    await firstForm();
    await press(page.getByText('Advanced'));
    await page.fill('[name=community]', 'Vall del Ter');
    await setUp('Ca la Maria');
  },
  async invite() {
    await guide();
    await press(page.locator('summary', { hasText: t.backupNeighbour.title }));
    await press(button(page, t.network.inviteOne));
    await page.getByText(t.network.inviteForward('7947', ADDRESS)).waitFor();
    await look('invite');
    await field(page, t.network.inviteRouter).fill('10.1.2.2');
    await press(button(page, t.network.inviteUse));
    writeFileSync('invitation', await page.locator('code', { hasText: '10.1.2.2:' }).textContent());
  },
  async join() {
    await openStep(t.backupNeighbour.title);
    await page.fill('[name=invitation]', read('invitation'));
    await look('join');
    await press(button(page, t.lone.join));
    await page.getByText(/forward 7946.tcp, 7946.udp, 7945.tcp.* to 192.168.1.50/).waitFor();
    await look('forward');
  },
  async ask() {
    await openStep(t.backupNeighbour.title);
    await press(button(page, t.backupNeighbour.ask));
    await page.getByText(t.backupNeighbour.waiting).waitFor();
    await isOpen(t.backupNeighbour.title);
    await isOpen(t.watch.step);
  },
  async agree() {
    await page.goto(BOX);
    await press(page.locator('main a[href="#/neighbours"]').first());
    // The test's box has less space than is asked for.
    await press(button(page, t.neighbours.allow));
    await page.getByText('The disk has space for only').waitFor();
    await look('request');
    await page.getByLabel(t.neighbours.give).fill('2g');
    await press(button(page, t.neighbours.allow));
    await page.getByText(t.neighbours.granted).first().waitFor();
  },
  async finish() {
    await openStep(t.backupNeighbour.title);
    await press(button(page, t.backupNeighbour.copyNow));
    await isDone(t.backupNeighbour.title);
    await isDone(t.watch.step);
    assert.match(read('alerts'), /ca-la-maria watches cal-joan/);
    await press(button(page, t.recovery.show));
    await save(button(page, t.recovery.download), 'sheet');
    await press(button(page, t.recovery.confirm));
    await page.getByRole('heading', { name: t.start.ready }).waitFor();
    await look('ready');
    await page.goto(`${BOX}#/modules/web`);
    await page.getByText(t.device.works).waitFor();
    await look('names');
  },
  async restore() {
    await firstForm();
    await press(page.getByText('Advanced'));
    await press(page.getByLabel('This box replaces'));
    await press(page.getByLabel('The old box is off'));
    await page.fill('[name=sheet]', 'a shopping list');
    await button(page, 'Set up').click();
    await page.getByRole('alert').getByText('no valid recovery key').waitFor();
    // As Notepad saves it.
    const buffer = Buffer.from(`\ufeff${read('sheet').replaceAll('\n', '\r\n')}`, 'utf16le');
    await page.setInputFiles('[type=file]', { name: 'sheet.txt', mimeType: 'text/plain', buffer });
    await until('it is read', async () => /Key:/.test(await page.inputValue('[name=sheet]')));
    await look('restore');
    await press(button(page, 'Set up'));
    await page.getByText('being restored').waitFor();
    await nuriaReads(read('name'));
  },
};

try {
  await STEPS[step]();
} catch (error) {
  console.error(
    error.message,
    '\nThe page says:',
    (await page.innerText('body')).replace(/\s+/g, ' '),
  );
  process.exitCode = 1;
} finally {
  await page.context().storageState({ path: session });
  await browser.close();
}
