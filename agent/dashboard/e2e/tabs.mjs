// Tabs that tests leave to each other: loading the dashboard, axe and Playwright's scripts anew costs a second.
import * as browser from './browser.mjs';

/** No page is there, so a tab that waits at it asks the node for next to nothing. */
const NOWHERE = '#/nowhere';

/** Lists by language, which cannot be changed in one, and by whether somebody is signed in. */
const spare = {};
/** What each that may be used again was opened with, and its requests that have no answer yet. */
const opened = new WeakMap();

const isSignedIn = (state) => state.cookies.length > 0;

/** Does what `visit` of the browser does, for somebody who has a `state`; who is signed in is on no page yet. */
export async function visit(chromium, { url }, options) {
  const { size = 'desk', locale = 'en', colors = 'light', state } = options;
  const list = (spare[`${locale} ${isSignedIn(state)}`] ??= []);
  const page = list.pop() ?? (await tab(chromium, url, options));
  const before = opened.get(page);
  await page.setViewportSize(browser.SIZES[size]);
  await page.emulateMedia({ colorScheme: colors });
  const isKept = isSignedIn(state) && before.state === state && (await isAsNew(page, locale));
  if (!isKept && page.url() !== 'about:blank') await page.goto('about:blank');
  page.complaints = [];
  if (!isKept) {
    before.asked.clear();
    await page.context().addCookies(state.cookies);
    await page.goto(isSignedIn(state) ? `${url}/${NOWHERE}` : url);
  }
  Object.assign(before, { list, state, url });
  return page;
}

async function tab(chromium, url, options) {
  const page = await browser.blank(chromium, url, options);
  const asked = new Set();
  page.on('request', (one) => one.resourceType() === 'eventsource' || asked.add(one));
  page.on('requestfinished', (one) => asked.delete(one));
  page.on('requestfailed', (one) => asked.delete(one));
  opened.set(page, { asked });
  return page;
}

/** Tells whether nothing of an earlier test shows in a tab that waits, or may still come. */
async function isAsNew(page, locale) {
  await page.locator('.done[role=status] > p').waitFor({ state: 'detached' });
  const isPlain = await page.evaluate(
    (lang) =>
      document.documentElement.lang === lang &&
      !!document.querySelector('#menu') &&
      !document.querySelector('h1, .banner, .jobs .count, dialog[open]'),
    locale,
  );
  return isPlain && opened.get(page).asked.size === 0;
}

/** Takes from a tab all that a test has left in it, or closes it. */
export async function leave(page) {
  const context = page.context();
  const { list, state, url } = opened.get(page) ?? {};
  if (!url || !page.url().startsWith(url) || context.pages().length > 1) return context.close();
  await page.evaluate((items) => {
    localStorage.clear();
    for (const { name, value } of items) localStorage.setItem(name, value);
  }, state.origins[0]?.localStorage ?? []);
  if (isSignedIn(state)) {
    await page.evaluate((hash) => void (location.hash = hash), NOWHERE);
    await page.locator('h1').waitFor({ state: 'detached' });
  } else {
    await page.goto('about:blank');
    await context.clearCookies();
  }
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await context.clearPermissions();
  list.push(page);
}
