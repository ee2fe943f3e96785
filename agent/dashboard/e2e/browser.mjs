// Chromium on a page of the dashboard; whatever a browser complains of is kept.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { chromium } from 'playwright-core';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
// Machines that do other things beside are slow, and that is no failure.
const PATIENCE_MILLIS = Number(process.env.CLOUDY_PATIENCE ?? 120_000);
export const SIZES = {
  phone: { width: 360, height: 740 },
  desk: { width: 1440, height: 900 },
};

/** The page tries whether names open on this device, and a failure is an answer. */
const isProbe = (url) => url.endsWith('/.cloudy/door');

export async function launch(more = []) {
  return chromium.launch({
    executablePath: process.env.CLOUDY_CHROMIUM ?? '/usr/bin/chromium-headless-shell',
    args: [
      '--no-sandbox',
      // A camera and a microphone that may be used.
      '--use-fake-device-for-media-stream',
      '--use-fake-ui-for-media-stream',
      ...more,
    ],
  });
}

/** Opens a page of a size, language and colours, and signs in unless told otherwise. */
export async function visit(browser, agent, options = {}) {
  const page = await blank(browser, agent.url, options);
  await page.goto(agent.url);
  if (!options.state) await signIn(page, 'admin', agent.password);
  return page;
}

/** Opens an empty tab, in which a request to another than `url` is a complaint. */
export async function blank(
  browser,
  url,
  { size = 'desk', locale = 'en', colors = 'light', state },
) {
  const context = await browser.newContext({
    viewport: SIZES[size],
    locale,
    colorScheme: colors,
    reducedMotion: 'reduce',
    ...(state ? { storageState: state } : {}),
  });
  context.setDefaultTimeout(PATIENCE_MILLIS);
  const page = await context.newPage();
  page.complaints = [];
  page.on('console', (message) => {
    if (isProbe(message.location().url)) return;
    if (message.type() === 'error' || message.type() === 'warning')
      page.complaints.push(`${message.text()} ${message.location().url}`);
  });
  page.on('pageerror', (error) => page.complaints.push(String(error)));
  page.on('request', (request) => {
    if (!request.url().startsWith(url) && !isProbe(request.url()))
      page.complaints.push(`request to ${request.url()}`);
  });
  page.on('dialog', (dialog) => {
    page.complaints.push(`dialog ${dialog.message()}`);
    void dialog.dismiss();
  });
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', (event) =>
      console.error(`policy: ${event.violatedDirective} ${event.blockedURI}`),
    );
  });
  return page;
}

export async function signIn(page, login, password) {
  await page.fill('input[name=login]', login);
  await page.fill('input[name=password]', password);
  await page.click('button[type=submit]');
  await page.waitForSelector('input[name=login]', { state: 'detached' });
  await page.waitForSelector('#menu', { state: 'attached' });
}

/** Goes to a place by its hash, and returns once it has something to show. */
export async function goTo(page, place) {
  await page.evaluate(
    (hash) =>
      new Promise((drawn) => {
        const soon = () => requestAnimationFrame(() => requestAnimationFrame(drawn));
        if (location.hash === hash) return soon();
        addEventListener('hashchange', soon, { once: true });
        location.hash = hash;
      }),
    `#/${place}`,
  );
  // Asked by a timer: otherwise the browser makes sixty frames a second for as long as it waits.
  await page.waitForFunction(
    () =>
      document.querySelector('main#main h1')?.checkVisibility() &&
      !document.querySelector('main .loading'),
    undefined,
    { polling: 50 },
  );
}

/** Holds back the requests to `url` until the returned function is called. */
export async function holdRequests(page, url, respond = (route) => route.continue()) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(url, (route) => released.then(() => respond(route)));
  return release;
}

/** The button, or what acts as one, of exactly that name. */
export function button(within, name) {
  return within.getByRole('button', { name, exact: true });
}

/** What is filled in under a label that begins so: hints and choices follow in it. */
export function field(within, label) {
  return within.getByLabel(new RegExp(`^${label.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}`));
}

/** The part of the page beneath that title. */
export function card(page, title) {
  return page.getByRole('region', { name: title, exact: true });
}

/** The button that shows the home page's further lines. */
export function moreButton(within) {
  return within.getByRole('button', { name: /\d more/ });
}

/** The row of a table or list that holds a text. */
export function row(within, text) {
  return within.locator('tr, li').filter({ hasText: text });
}

/** Opens somebody's row under People, and returns it. */
export async function person(page, name) {
  const one = page.locator('.people > li', { has: page.getByText(name, { exact: true }) });
  await one.locator('summary').click();
  return one;
}

/** Opens Advanced on an app's page. */
export async function advanced(page) {
  await page.locator('.advanced > details:not([open]) > summary').click();
}

/** Returns the buttons of an app's page that are not under Advanced, without Open. */
export function everydayButtons(page) {
  const shown = ':is(button, a.button):not(.advanced *, .access > a[target]):visible';
  return page.getByRole('main').locator(shown).allInnerTexts();
}

/** Presses a button that asks first, reads what will be lost, and goes on. */
export async function sure(page, pressed, action, loses) {
  await pressed.click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText(loses).waitFor();
  await button(dialog, action).click();
}

/** Returns what axe-core finds wrong, in a line each. */
export async function audit(page) {
  // It stays until the page is loaded anew, and what is well is only counted.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(AXE);
  const run = () =>
    page.evaluate(async () => {
      const { violations } = await globalThis.axe.run(document, {
        runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
        resultTypes: ['violations'],
        // None of these rules reads the style sheets that it would collect.
        preload: { assets: ['media'] },
      });
      return violations;
    });
  let violations = await run();
  if (violations.some((one) => one.id === 'target-size')) {
    // A button that is scrolled half under a bar is not too small: look at all of the page.
    const size = page.viewportSize();
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    await page.setViewportSize({ ...size, height });
    violations = await run();
    await page.setViewportSize(size);
  }
  return violations.map(
    (one) => `${one.id}: ${one.help}: ${one.nodes.map((node) => node.target).join(' ')}`,
  );
}

/** How many pixels of the page lie beyond the right edge. */
export function overflow(page) {
  return page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
}
