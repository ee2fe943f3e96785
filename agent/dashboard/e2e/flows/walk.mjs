// Every page, of a node that has some of everything and of one that has nothing.
import assert from 'node:assert/strict';
import { before, describe, it } from 'node:test';
import { goTo, visit } from '../browser.mjs';
import { fill } from '../filled.mjs';
import { closed, IMAGE, looked, open, openSignedOut, stage } from '../stage.mjs';
import { PLACES } from './places.mjs';

/** Adds the places of what there is. */
async function places() {
  const { attic } = stage;
  const found = [...PLACES];
  const { services } = await attic.get('/v1/services?limit=10000');
  const some = [
    services.find((one) => one.node === 'roof'),
    services.find((one) => one.type === 'Docker'),
  ];
  for (const one of some.filter(Boolean))
    found.push(`services/${encodeURIComponent(one.node)}/${one.id}`);
  if (IMAGE) {
    for (const one of (await attic.get('/v1/stacks')).stacks) found.push(`stacks/of/${one.name}`);
    const [first] = (await attic.get('/v1/containers')).containers;
    if (first) found.push(`stacks/container/${first.id}`);
  }
  return found;
}

/** Keys beyond the number of controls: the page's end, the browser's own, scrolling boxes. */
const SPARE = 20;
/** Both sizes and both colours; the third language is that of the node with nothing. */
const WAYS = [
  ['phone', 'ca', 'dark'],
  ['desk', 'es', 'light'],
];

/** What one can press or fill in on a page, and never comes to with the key Tab. */
async function unreached(page) {
  const count = await page.evaluate(() => {
    globalThis.reached = new Set();
    document.addEventListener('focusin', ({ target }) => globalThis.reached.add(target));
    globalThis.controls = [
      ...document.querySelectorAll('a, button, input, select, summary, textarea'),
    ].filter((one) => !one.disabled && one.checkVisibility());
    document.activeElement.blur();
    return globalThis.controls.length;
  });
  const leftAfter = async (presses) => {
    // Held down, so that no picture is drawn between the steps.
    await Promise.all(Array.from({ length: presses }, () => page.keyboard.down('Tab')));
    await page.keyboard.up('Tab');
    return page.evaluate(() =>
      globalThis.controls
        .filter((one) => one.isConnected && !globalThis.reached.has(one))
        .map((one) => one.outerHTML.slice(0, 100)),
    );
  };
  return (await leftAfter(count + 1)).length ? leftAfter(SPARE) : [];
}

/** Returns how much of a page lies beyond the right edge while each text is 40 % longer. */
function overflowWhenLonger() {
  const before = new Map();
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode()); ) before.set(text, text.data);
  before.forEach((data, text) => (text.data += ` ${data.slice(0, data.length * 0.4)}`));
  const beyond = document.documentElement.scrollWidth - innerWidth;
  before.forEach((data, text) => (text.data = data));
  return beyond;
}

describe('every page', () => {
  before(fill);

  for (const [size, locale, colors] of WAYS) {
    it(`fits on a ${size} in ${locale} and ${colors}, with longer texts too, and satisfies axe and the keyboard`, async () => {
      const page = await open({ size, locale, colors });
      for (const place of await places()) {
        await goTo(page, place);
        assert.equal(await page.getAttribute('html', 'lang'), locale);
        await looked(page, place, `${size}-${colors}`);
        assert.ok((await page.evaluate(overflowWhenLonger)) <= 0, `${place} with longer texts`);
        if (size === 'desk') assert.deepEqual(await unreached(page), [], place);
      }
      await closed(page);
    });
  }

  it('has its place in a menu that begins with what a household uses', async () => {
    const page = await open();
    const entries = await page.locator('#menu > a').allInnerTexts();
    assert.deepEqual(entries, ['Home', 'Apps', 'People', 'Backups', 'Community', 'This box']);
    for (const [bookmark, ...marked] of [
      ['stacks', 'Apps', 'Installed'],
      ['apps/of/cloudy/nextcloud', 'Apps', 'App store'],
      ['apps/catalogues', 'Apps', 'Other stores'],
      ['apps/schedules', 'Backups'],
      ['stacks/images', 'This box', 'Containers'],
      ['modules/web', 'This box', 'Reverse proxy'],
      ['modules/graphs', 'This box', 'Network graphs'],
      ['modules/bind', 'This box', 'Modules'],
      ['modules/syncthing', 'Home'],
    ]) {
      await goTo(page, bookmark);
      const current = page.locator(':is(#menu, main > .tabs:first-child) > [aria-current]');
      assert.deepEqual(await current.allInnerTexts(), marked, bookmark);
    }
    await page.setViewportSize({ width: 360, height: 740 });
    await goTo(page, '');
    await page.locator('#menu summary').click();
    await looked(page, 'menu', 'phone');
    await page.keyboard.press('Escape');
    await closed(page);
  });

  it('comes in few bytes: the sign-in, and Home', async (test) => {
    for (const [opener, shown, most] of [
      [openSignedOut, 'input[name=login]', 38_000],
      [open, '.apps', 100_000],
    ]) {
      const page = await opener({ fresh: true });
      await page.waitForSelector(shown);
      // First: what this page still waits for is no part of the next one.
      await page.goto('about:blank');
      const client = await page.context().newCDPSession(page);
      await client.send('Network.enable');
      await client.send('Network.clearBrowserCache');
      await client.send('Network.emulateNetworkConditions', {
        offline: false,
        latency: 300,
        downloadThroughput: 125_000,
        uploadThroughput: 125_000,
      });
      // Each once: what changes at the node meanwhile is read again, and is no part of coming.
      const [urls, sizes] = [new Map(), {}];
      client.on('Network.requestWillBeSent', (one) => urls.set(one.requestId, one.request.url));
      client.on('Network.loadingFinished', (one) => {
        sizes[urls.get(one.requestId)] ??= one.encodedDataLength;
      });
      const begun = Date.now();
      await page.goto(stage.attic.url);
      await page.waitForSelector(shown);
      const millis = Date.now() - begun;
      await page.waitForFunction(() => !document.querySelector('main .loading'));
      const bytes = Object.values(sizes).reduce((sum, size) => sum + size);
      test.diagnostic(`${shown}: ${bytes} bytes, ${millis} ms at 1 Mbit/s and 300 ms`);
      assert.ok(bytes <= most, `${shown}: ${bytes} bytes, ${JSON.stringify(sizes)}`);
      await page.context().close();
    }
  });

  it('of a node with nothing teaches what to do', async () => {
    const page = await visit(stage.browser, stage.cellar, { size: 'phone', locale: 'en' });
    for (const place of PLACES) {
      await goTo(page, place);
      await looked(page, place, 'empty');
    }
    await closed(page, /503|404/);
  });
});
