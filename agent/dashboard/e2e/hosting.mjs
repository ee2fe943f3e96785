// A member without a box on a phone, for HostingIT: hosting.mjs STEP ADDRESS LOGIN PASSWORD FILE
// The phone uses the community's DNS and trusts its certificates.
import assert from 'node:assert/strict';
import { audit, button, card, field, goTo, launch, overflow, signIn, SIZES } from './browser.mjs';
import { words } from './words.mjs';

const [step, address, login, password, file] = process.argv.slice(2);
const { hosting: t, common } = words('en');
const browser = await launch([
  '--no-proxy-server',
  '--ignore-certificate-errors',
  `--host-resolver-rules=MAP *.cloudy.internal ${address}`,
]);
const context = await browser.newContext({
  viewport: SIZES.phone,
  locale: 'en',
  reducedMotion: 'reduce',
});
context.setDefaultTimeout(Number(process.env.CLOUDY_PATIENCE ?? 300_000));
const page = await context.newPage();
const complaints = [];
page.on('pageerror', (error) => complaints.push(String(error)));
page.on('response', (answer) => answer.status() === 403 && complaints.push(answer.url()));
const link = (name) => page.getByRole('link', { name, exact: true });
const unfold = (title) => page.locator('summary', { hasText: title }).first().click();
let presses = 0;

async function press(target) {
  await target.click();
  presses++;
}

async function look(name) {
  await page.waitForFunction(() => !document.querySelector('main .loading'));
  for (const size of process.env.CLOUDY_SHOTS ? ['desk', 'phone'] : []) {
    await page.setViewportSize(SIZES[size]);
    await page.screenshot({
      path: `${process.env.CLOUDY_SHOTS}/${name}-${size}.png`,
      fullPage: true,
    });
  }
  if ((await overflow(page)) > 0) complaints.push(`${name} is wider than the phone`);
  complaints.push(...(await audit(page)));
}

async function enter(place) {
  await page.goto('https://attic.cloudy.internal/');
  await signIn(page, login, password);
  await goTo(page, place);
}

const STEPS = {
  async install() {
    await page.goto(`http://${address}:8099/`);
    await press(link('Host it at attic'));
    for (const [name, text] of Object.entries({ login, password })) {
      await press(page.locator(`input[name=${name}]`));
      await page.keyboard.type(text);
    }
    await press(page.locator('button[type=submit]'));
    await press(page.locator('a[href$="/garden/dokuwiki"]'));
    await button(page, t.install).waitFor();
    await look('install');
    await press(button(page, t.install));
    await link(common.open).waitFor();
    await page.locator('main .job').waitFor({ state: 'detached' });
    const [wiki] = await Promise.all([context.waitForEvent('page'), press(link(common.open))]);
    await wiki.locator('#dokuwiki__site').waitFor();
    console.log(`${presses} presses to ${wiki.url()}`);
    assert.ok(presses <= 10);
    await wiki.close();
    await goTo(page, '');
    for (const title of [t.bring, t.giveUp]) await unfold(title);
    await look('home');
  },
  async download() {
    await enter(`stacks/of/${login}-dokuwiki`);
    await card(page, t.access).getByLabel(t.everybody).uncheck();
    await field(page, t.logins).fill(login);
    await button(page, t.save).click();
    await page.getByText(t.saved, { exact: true }).waitFor();
    const [saved] = await Promise.all([
      page.waitForEvent('download'),
      button(page, t.download).click(),
    ]);
    await saved.saveAs(file);
    for (const title of [t.settings, t.backups, t.log]) await unfold(title);
    await look('app');
  },
  async bring() {
    await enter('hosting');
    for (const title of [t.tooLarge, t.terms, t.handOver, t.bring]) await unfold(title);
    await look('owner');
    await field(page, t.file).setInputFiles(file);
    await field(page, t.name).fill('mine');
    await page.getByLabel(t.takeOver).check();
    await button(page, t.bring).click();
    await page.waitForURL(/stacks\/of\/mine/);
  },
};

try {
  await STEPS[step]();
  assert.deepEqual(complaints, []);
} catch (error) {
  console.log(page.url(), await page.locator('body').innerText());
  throw error;
} finally {
  await browser.close();
}
