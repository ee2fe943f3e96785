// Live video: published on one node, found and watched on another.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync } from 'node:fs';
import { describe, it } from 'node:test';
import { button, card, goTo, row, sure, visit } from '../browser.mjs';
import { run, until } from '../community.mjs';
import { turnOn } from '../forms.mjs';
import { closed, open, SHOTS, stage, STREAMER } from '../stage.mjs';
import { words } from '../words.mjs';

const BASE = '/v1/modules/peerstreamer';
const FFMPEG = '/usr/bin/ffmpeg';
const skip = STREAMER && existsSync(FFMPEG) ? false : 'needs ffmpeg and a streamer';

/** Makes a film that browsers know, below the folder that a node may publish from. */
async function film(agent) {
  const media = `${agent.folder}/state/services/peerstreamer/media`;
  mkdirSync(media, { recursive: true });
  const file = `${media}/film.ts`;
  await run(FFMPEG, [
    ...'-v error -f lavfi -i testsrc=size=160x120:rate=10'.split(' '),
    ...'-f lavfi -i sine=frequency=440 -t 20 -c:v libx264 -preset ultrafast'.split(' '),
    ...'-pix_fmt yuv420p -g 20 -c:a aac -f mpegts'.split(' '),
    file,
  ]);
  return `file:${file}`;
}

const flows = async (agent, channel) =>
  (await agent.get(`${BASE}/channels`)).channels.some(
    (one) => one.channel === channel && one.state === 'flowing',
  );

/** Waits until a page shows two pictures that are not the same. */
async function moves(page) {
  const screen = page.locator('video[controls]');
  const picture = () =>
    screen.evaluate((video) => {
      const canvas = new OffscreenCanvas(64, 36);
      const brush = canvas.getContext('2d');
      brush.drawImage(video, 0, 0, 64, 36);
      return brush.getImageData(0, 0, 64, 36).data.join();
    });
  await until('it plays', async () => (await screen.evaluate((video) => video.currentTime)) > 0.5);
  const first = await picture();
  await until('the picture moves', async () => (await picture()) !== first);
  if (SHOTS) await page.screenshot({ path: `${SHOTS}/live.png` });
}

describe('video', { skip }, () => {
  it('is published, and ended', async () => {
    const t = words('ca').video;
    const page = await open({ at: 'modules/peerstreamer', locale: 'ca' });
    await turnOn(page, 'peerstreamer', words('ca'));
    const form = card(page, t.publish);
    await form.getByLabel(t.id).fill('garden');
    await form.getByLabel(t.title, { exact: true }).fill('The garden');
    await form.getByLabel(t.source).fill(await film(stage.attic));
    await form.getByLabel(t.kbit).fill('2000');
    await button(form, t.publish).click();
    const channel = row(card(page, t.channels), 'The garden');
    await channel.waitFor();
    await until('it flows', () => flows(stage.attic, 'garden'));
    const { roof } = stage;
    await until('roof hears of it', async () =>
      (await roof.get(`${BASE}/channels`)).catalogue.some((one) => one.node === 'attic'),
    );
    await goTo(page, 'services');
    const tile = page.locator('.tile', { hasText: 'The garden' });
    await tile.getByRole('link', { name: words('ca').services.managed, exact: true }).click();
    await sure(page, button(channel, t.stop), t.stop, t.stopLoses('The garden'));
    await channel.waitFor({ state: 'detached' });
    await closed(page);
  });

  it('of another node is watched, and left', async () => {
    const { roof, attic } = stage;
    await roof.call('POST', `${BASE}/publish`, {
      channel: 'sky',
      source: await film(roof),
      title: 'The sky',
    });
    const t = words('en').video;
    const page = await open({ locale: 'en', size: 'phone', fresh: true });
    const loaded = [];
    page.on('request', (request) => loaded.push(request.url()));
    await goTo(page, 'services');
    const tile = page.locator('.tile', { hasText: 'The sky' });
    await tile.getByRole('link', { name: 'Watch', exact: true }).click();
    const offer = row(card(page, t.others), 'The sky');
    const channel = row(card(page, t.channels), 'The sky');
    await button(offer, t.join).click();
    await channel.waitFor();
    await until('it flows', () => flows(attic, 'sky'));
    const screen = page.locator('video');
    const plays = (what) =>
      until(what, async () => (await screen.evaluate((video) => video.currentTime)) > 0.5);
    await plays('the browser plays it');
    // On a phone, this button is farther down than the picture, which stands still out of sight.
    await button(channel, t.play).click();
    await until('it is seen again, and goes on', () =>
      screen.evaluate((video) => {
        const { top, bottom } = video.getBoundingClientRect();
        return top >= 0 && bottom <= innerHeight && !video.paused;
      }),
    );
    await page.addInitScript(() => (HTMLMediaElement.prototype.canPlayType = () => ''));
    await page.reload();
    await plays('the page helps a browser that cannot');
    assert.ok(loaded.some((url) => url.includes('/assets/hls-')));
    const none = (route) => route.fulfill({ status: 404, json: { detail: 'none' } });
    await page.route('**/index.m3u8', none);
    await page.clock.install();
    await page.reload();
    await page.getByRole('status').getByText(t.waits).waitFor();
    await page.clock.fastForward(60_000);
    await page.getByRole('alert').getByText(t.late).waitFor();
    await page.unroute('**/index.m3u8', none);
    await button(page.getByRole('alert'), words('en').common.retry).click();
    await plays('what comes late is played');
    await sure(page, button(channel, t.stop), t.stop, t.stopLoses('The sky'));
    await channel.waitFor({ state: 'detached' });
    await closed(page, /hls/);
    await roof.call('DELETE', `${BASE}/channels/sky`);
  });

  it('of a browser goes live, and is watched on another node by the link that it shows', async () => {
    const { roof, attic, browser } = stage;
    const t = words('es').video;
    const page = await open({ at: 'modules/peerstreamer', locale: 'es' });
    const live = card(page, t.goLive);
    await live.getByLabel(t.title, { exact: true }).fill('La fiesta');
    await button(live, t.goLive).click();
    const air = card(page, t.onAir);
    const place = await air.getByRole('link').textContent();
    assert.equal(place, `${attic.url}/#/modules/peerstreamer?channel=la-fiesta`);
    await until('it flows', () => flows(attic, 'la-fiesta'));
    // An agent that starts anew finds the browser still there.
    await attic.stop();
    await attic.start();
    await until('it flows again', () => flows(attic, 'la-fiesta'));

    const other = await visit(browser, roof, { locale: 'es' });
    await goTo(other, 'modules/peerstreamer');
    await button(row(card(other, t.others), 'La fiesta'), t.join).click();
    await moves(other);
    await other.context().close();

    await goTo(page, 'services');
    await goTo(page, 'modules/peerstreamer');
    const channel = row(card(page, t.channels), 'La fiesta');
    await button(channel, t.record).click();
    await button(channel, t.recorded).waitFor();
    await until('something is recorded', async () =>
      (await attic.get(`${BASE}/channels`)).channels.some((one) => one.recording > 0),
    );
    await button(air, t.end).click();
    await live.waitFor();
    // For a moment it is listed as the transport stream of which that is made.
    const film = row(card(page, t.films), /la-fiesta-.*\.mp4/);
    await button(film, t.publish).click();
    const again = row(card(page, t.channels), 'la-fiesta-');
    await sure(page, button(again, t.stop), t.stop, /la-fiesta-/);
    await again.waitFor({ state: 'detached' });
    await sure(page, button(film, t.remove), t.remove, /la-fiesta-/);
    await film.waitFor({ state: 'detached' });
    await until('nobody offers it', async () =>
      (await roof.get(`${BASE}/channels`)).catalogue.every((one) => one.title !== 'La fiesta'),
    );
    await closed(page, /ERR_|50[0-9]|409/);
  });

  it('needs a page that browsers trust, and says how to open one', async () => {
    const t = words('ca').video;
    const page = await open({ locale: 'ca', fresh: true });
    await page.addInitScript(() =>
      Object.defineProperty(Navigator.prototype, 'mediaDevices', { value: undefined }),
    );
    await page.reload();
    await goTo(page, 'modules/peerstreamer');
    await card(page, t.goLive).getByText('ssh -L 7000:127.0.0.1:').waitFor();
    await closed(page);
  });
});
