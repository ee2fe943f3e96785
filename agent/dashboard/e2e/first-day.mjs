// One step of docs/first-day.md on a phone, for packaging/install-test: first-day.mjs HOME STEP
// The phone's files are in $HOME, with a line in `presses` for each press that the way takes.
import assert from 'node:assert/strict';
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { audit, button, card, field, launch, overflow, signIn, SIZES } from './browser.mjs';
import { until } from './community.mjs';
import { words } from './words.mjs';

const [home, step] = process.argv.slice(2);
const BOX = `https://192.168.${home}.50:7000/`;
const PASSWORD = 'four words of the valley';
const PATIENCE = Number(process.env.CLOUDY_PATIENCE ?? 600_000);
const t = words('en');
process.chdir(process.env.HOME);
const read = (name) => readFileSync(name, 'utf8').trim();
const browser = await launch(['--no-proxy-server']);
const session = `session${home}`;
const page = await tab(existsSync(session) ? session : undefined);

async function tab(storageState) {
  const context = await browser.newContext({
    viewport: SIZES.phone,
    locale: 'en',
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

async function look(name) {
  for (const size of process.env.CLOUDY_SHOTS ? ['desk', 'phone'] : []) {
    await page.setViewportSize(SIZES[size]);
    await page.evaluate(() => scrollTo(0, 0));
    await page.screenshot({
      path: `${process.env.CLOUDY_SHOTS}/${name}-${size}.png`,
      fullPage: true,
    });
  }
  assert.ok((await overflow(page)) <= 0, `${name} is wider than the phone`);
  assert.deepEqual(await audit(page), [], name);
}

async function firstForm() {
  await page.goto(`http://192.168.${home}.50/`);
  await press(link('Continue'));
  count('the browser’s warning: Advanced');
  count('the browser’s warning: Continue');
  await page.fill('[name=code]', read(`code${home}`));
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

/** Her own password opens the app at its name. */
async function nuriaReads() {
  const hers = await tab();
  await until(
    'the app asks who she is',
    async () => {
      await hers.goto(read('app'));
      return hers.locator('[name=password]').isVisible();
    },
    PATIENCE,
  );
  await hers.fill('[name=login]', 'nuria');
  await hers.fill('[name=password]', PASSWORD);
  await hers.keyboard.press('Enter');
  await hers.waitForURL(read('app'));
  await until(
    'she reads it',
    async () => /It works/.test(await (await hers.reload()).text()),
    PATIENCE,
  );
}

/** Without the name, Open uses the port, and that cannot be closed. */
async function cannotLockOut() {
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
  await page.getByText(t.access.lockedOut).waitFor();
}

const STEPS = {
  async begin() {
    await firstForm();
    await page.fill('[name=community]', 'Vall del Ter');
    await setUp('Cal Joan');
  },
  async https() {
    await guide();
    await press(button(page, t.device.turnOn));
    assert.equal(await field(page, t.web.name).inputValue(), 'Vall del Ter');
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
    await guide();
    await page.getByText(t.device.routerWorks).waitFor();
    await isOpen(t.device.https);
    const [steps] = await Promise.all([
      page.context().waitForEvent('page'),
      press(link(t.web.phones)),
    ]);
    await save(link('Vall del Ter', steps), 'root.crt', steps);
  },
  async app() {
    await guide();
    await isDone(t.device.https);
    await press(link(t.start.chooseApp));
    await press(page.locator('a[href$="/static-site"]'));
    await page.getByLabel(t.apps.byDoor).waitFor();
    await press(button(page, t.apps.install));
    const access = card(page, t.access.title);
    await access.getByRole('combobox').selectOption('people');
    count(t.access.people);
    await press(button(access, t.access.save));
    await page.getByRole('status').getByText(t.access.saved).waitFor();
    writeFileSync('app', await access.getByRole('link').getAttribute('href'));
    await press(link(t.app.pages.overview, page.locator('#menu')));
    await press(link(t.overview.guide));
    await isDone(t.start.app);
  },
  async family() {
    await guide();
    await press(button(page, t.start.invite));
    const url = await page.locator('code', { hasText: '.cloudy/visit' }).textContent();
    await isOpen(t.start.family);
    const hers = await tab();
    await hers.goto(url);
    await hers.fill('[name=login]', 'Núria');
    await hers.fill('[name=password]', PASSWORD);
    await press(button(hers, t.app.signIn));
    await isDone(t.start.family);
    await nuriaReads();
  },
  async alerts() {
    await guide();
    await field(page, t.alerts.to).fill('http://10.66.0.1/cgi-bin/alerts');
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
  async invite() {
    await guide();
    await press(button(page, t.network.inviteOne));
    await page.getByText(t.network.inviteForward('7947', '192.168.1.50')).waitFor();
    await look('invite');
    await field(page, t.network.inviteRouter).fill('10.66.0.1');
    await press(button(page, t.network.inviteUse));
    writeFileSync(
      'invitation',
      await page.locator('code', { hasText: '10.66.0.1:' }).textContent(),
    );
  },
  async join() {
    await firstForm();
    await press(page.getByLabel('I have an invitation'));
    await page.fill('[name=invitation]', read('invitation'));
    await setUp('Ca la Maria');
    await page.getByText(/forward 7946.tcp, 7946.udp, 7945.tcp.* to 192.168.2.50/).waitFor();
    await look('forward');
  },
  async ask() {
    await guide();
    await press(button(page, t.backupNeighbour.ask));
    await page.getByText(t.backupNeighbour.waiting).waitFor();
    await isOpen(t.backupNeighbour.title);
    await isOpen(t.watch.step);
  },
  async agree() {
    await page.goto(BOX);
    await press(page.locator('main a[href="#/neighbours"]').first());
    await press(button(page, t.neighbours.allow));
    await page.getByText(t.neighbours.granted).first().waitFor();
  },
  async finish() {
    await guide();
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
    await nuriaReads();
    await cannotLockOut();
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
