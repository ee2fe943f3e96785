// Tabs that tests leave to each other: a new one costs a second more, for it has compiled nothing yet.
import * as browser from './browser.mjs';

/** By language, which cannot be changed in one. */
const spare = new Map();
/** What each that may be used again was opened with. */
const opened = new WeakMap();

/** Does what `visit` of the browser does, for somebody who has a `state`. */
export async function visit(chromium, agent, options) {
  const { size = 'desk', locale = 'en', colors = 'light', state } = options;
  let page = spare.get(locale);
  spare.delete(locale);
  if (page) {
    page.complaints = [];
    await page.context().addCookies(state.cookies);
    await page.setViewportSize(browser.SIZES[size]);
    await page.emulateMedia({ colorScheme: colors });
    await page.goto(agent.url);
  } else {
    page = await browser.visit(chromium, agent, options);
  }
  opened.set(page, { locale, state, url: agent.url });
  return page;
}

/** Takes from a tab all that a test has left in it, or closes it. */
export async function leave(page) {
  const context = page.context();
  const { locale, state, url } = opened.get(page) ?? {};
  if (!url || !page.url().startsWith(url) || spare.has(locale) || context.pages().length > 1)
    return context.close();
  await page.evaluate((items) => {
    localStorage.clear();
    for (const { name, value } of items) localStorage.setItem(name, value);
  }, state.origins[0].localStorage);
  await page.goto('about:blank');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await context.clearCookies();
  await context.clearPermissions();
  spare.set(locale, page);
}
