// What is measured of devices, in charts.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { button, card, goTo, row, sure } from '../browser.mjs';
import { until } from '../community.mjs';
import { turnOn } from '../forms.mjs';
import { closed, open, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const BASE = '/v1/modules/graphs';

/** Of what has not been measured yet there is no series. */
const NOTHING_YET = /404.*\/series/;

/** The second of the day that a time of the clock names. */
function secondOf(time) {
  const [hours, minutes, seconds] = time.split(':').map(Number);
  return (hours * 60 + minutes) * 60 + seconds;
}

/** Tells whether the chart stayed in place: cards that load above it move it from the mouse. */
async function markSecondQuarter(chart) {
  const plot = chart.locator('.u-over');
  const { mouse } = chart.page();
  await plot.dblclick();
  const box = await plot.boundingBox();
  await mouse.move(box.x + box.width / 4, box.y + box.height / 2);
  await mouse.down();
  await mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 5 });
  await mouse.up();
  return isDeepStrictEqual(await plot.boundingBox(), box);
}

describe('the graph server', () => {
  it('watches devices, and tests one step by step', async () => {
    const t = words('es').graphs;
    const page = await open({ at: 'modules/graphs', locale: 'es' });
    await turnOn(page, 'graphs', words('es'));
    await until('something is measured', async () => {
      const query = 'measure=ping&port=0&from=-3600&points=600';
      const { series } = await stage.attic.get(`${BASE}/devices/here/series?${query}`);
      return series.some((one) => one.values.some((value) => value !== null));
    });
    const devices = card(page, t.devices);
    await button(devices, t.refresh).click();
    const here = row(devices, 'This machine');
    await here.getByText(t.answers).waitFor();
    await row(devices, 'The other').waitFor();
    await devices.getByLabel(t.find).fill('MACHINE');
    await row(devices, 'The other').waitFor({ state: 'detached' });
    await button(here, 'This machine').click();
    await button(page, t.test).click();
    await row(card(page, 'This machine'), 'counters').getByText('64 bits').waitFor();
    await button(page, t.back).click();
    await here.waitFor();
    await closed(page, NOTHING_YET);
  });

  it('draws charts of a time that one chooses, zooms into, compares and takes along', async () => {
    const t = words('ca').graphs;
    const page = await open({ at: 'modules/graphs', locale: 'ca' });
    await button(row(card(page, t.devices), 'This machine'), 'This machine').click();
    await page.getByLabel(t.range, { exact: true }).selectOption('3600');
    const chart = page.getByRole('img', { name: t.latency });
    await chart.locator('canvas').waitFor();
    const plot = chart.locator('.u-over');
    const part = page.getByRole('group', { name: t.latency }).getByText(' – ');
    await until(
      'a part is marked while the page stands still',
      async () => (await markSecondQuarter(chart)) && part.isVisible(),
    );
    const ends = async () => (await part.innerText()).match(/\d+:\d\d:\d\d/g).map(secondOf);
    const between = (from, to) => Math.round(((to - from + 86_400) % 86_400) / 60);
    const minutes = async () => between(...(await ends()));
    assert.equal(await minutes(), 15, 'a quarter of the hour');
    await plot.dblclick();
    await part.waitFor({ state: 'detached' });
    const press = (name) => button(page.getByRole('group', { name: t.latency }), name).click();
    await press(words('ca').common.closer);
    assert.equal(await minutes(), 30);
    // In minutes: the hour moves on by ten seconds meanwhile, and its beginning with it.
    const [middle] = await ends();
    await press(words('ca').common.earlier);
    const [earlier] = await ends();
    assert.equal(between(earlier, middle), 15);
    await press(words('ca').common.later);
    assert.equal(between(earlier, (await ends())[0]), 15);
    await press(words('ca').common.farther);
    await part.waitFor({ state: 'detached' });
    await page.getByLabel(t.compare, { exact: true }).selectOption({ index: 1 });
    await page.getByRole('img', { name: `This machine: ${t.latency}` }).waitFor();
    const cards = page.getByRole('region').filter({ has: page.getByRole('img') });
    await cards.nth(1).waitFor();
    const download = page.waitForEvent('download');
    await cards.first().getByRole('link', { name: t.download }).click();
    assert.equal((await download).suggestedFilename(), 'here.csv');
    const popup = page.waitForEvent('popup');
    await cards.first().getByRole('link', { name: t.picture }).click();
    const picture = await popup;
    await picture.waitForLoadState();
    assert.match(await picture.evaluate(() => document.contentType), /^image\//);
    await picture.close();
    await closed(page, NOTHING_YET);
  });

  it('lists the links, and goes on from device to device by a key', async () => {
    const t = words('en').graphs;
    const page = await open({ at: 'modules/graphs', locale: 'en' });
    const links = card(page, t.links);
    await until('a port has traffic', async () => {
      await goTo(page, 'modules');
      await goTo(page, 'modules/graphs');
      // The panel and its figures come after the page.
      await row(links, 'This machine').getByText('bit/s').first().waitFor({ timeout: 10_000 });
      return true;
    });
    await row(links, 'This machine').first().getByRole('button').click();
    await card(page, 'This machine').waitFor();
    await page.getByLabel(t.range, { exact: true }).selectOption('3600');
    await page.waitForURL(/#\/modules\/graphs\/here\?range=3600&port=0$/);
    await page.keyboard.press('n');
    await card(page, 'The other').waitFor();
    await page.waitForURL(/\/there\?range=3600$/);
    await page.keyboard.press('p');
    await card(page, 'This machine').waitFor();
    await closed(page, NOTHING_YET);
  });

  it('takes another device by name, address and community, and lets it go', async () => {
    const t = words('en').graphs;
    const page = await open({ at: 'modules/graphs', locale: 'en', size: 'phone' });
    const form = card(page, t.addDevice);
    await form.getByLabel(t.name).fill('Ràdio del terrat');
    await form.getByLabel(t.address).fill('on the roof');
    await form.getByLabel(t.community).fill('a word');
    await button(form, t.add).click();
    await form.getByRole('alert').getByText('10.1.2.3').waitFor();
    await form.getByLabel(t.address).fill('127.0.0.9');
    await button(form, t.add).click();
    await button(card(page, t.devices), 'Ràdio del terrat').click();
    await page.waitForURL(/\/graphs\/radio-del-terrat$/);
    const config = await stage.attic.get(`${BASE}/config`);
    assert.equal(config.devices.at(-1).credential, config.credentials.at(-1).name);
    assert.ok(!JSON.stringify(config).includes('a word'));
    await sure(page, button(page, t.stop), t.stop, t.stopLoses('Ràdio del terrat'));
    await row(card(page, t.devices), 'This machine').waitFor();
    await row(card(page, t.devices), 'Ràdio').waitFor({ state: 'detached' });
    await closed(page, /404.*\/(series|devices\/radio)|4\d\d.*\/entries/);
  });
});
