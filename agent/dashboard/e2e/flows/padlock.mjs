// The front door: one person makes a root, signs a node, and all of it by buttons.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import {
  button,
  card,
  field,
  goTo,
  holdRequests,
  launch,
  SIZES,
  sure,
  visit,
} from '../browser.mjs';
import { turnOn } from '../forms.mjs';
import { closed, looked, open, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const WORDS = 'four words of the valley';

async function refusesInCatalan() {
  const made = await stage.attic.call('POST', '/v1/modules/web/root', {
    name: 'Other',
    passphrase: WORDS,
  });
  const file = {
    name: 'root.p12',
    mimeType: 'application/x-pkcs12',
    buffer: Buffer.from(made.file, 'base64'),
  };
  const t = words('ca').web;
  const page = await visit(stage.browser, stage.attic, { locale: 'ca' });
  await goTo(page, 'modules/web');
  const sign = card(page, t.asks);
  await sign.locator('input[type=file]').setInputFiles(file);
  await field(sign, t.passphrase).fill('four words of another valley');
  await button(sign, t.sign).click();
  await page.getByText('No s’ha pogut obrir l’arrel: el fitxer o la frase de pas').waitFor();
  await page.context().close();
}

describe('A padlock', { skip: existsSync('/usr/bin/caddy') ? false : 'needs caddy' }, () => {
  it('is made and given without a terminal', async () => {
    const t = words('en').web;
    const page = await open({ at: 'modules/web', locale: 'en', size: 'phone' });
    await turnOn(page, 'web', words('en'));
    await card(page, t.asks).getByLabel('attic').waitFor();
    await looked(page, 'modules/web', 'phone');
    await refusesInCatalan();
    const root = card(page, t.root);
    await field(root, t.passphrase).fill(WORDS);
    await field(root, t.again).fill('other words');
    await button(root, t.make).click();
    await page.getByText(t.other).waitFor();
    await field(root, t.again).fill(WORDS);
    const saved = page.waitForEvent('download');
    await button(root, t.make).click();
    const file = await (await saved).path();
    assert.equal((await saved).suggestedFilename(), 'cloudy-root.p12');
    assert.ok(readFileSync(file).length > 1000);
    await page.getByText(words('en').device.works).first().waitFor();
    await card(page, t.padlock).getByRole('link', { name: t.phones }).waitFor();
    await looked(page, 'modules/web-signed', 'phone');
    await closed(page);
  });

  it("in the community's domain says what it waits for, and can be given up", async () => {
    const t = words('ca').domain;
    await stage.attic.cloudy('web', 'domain', 'net.valley.invalid');
    const page = await open({ at: 'modules/web', locale: 'ca', size: 'phone' });
    const domain = card(page, t.title);
    await domain.getByText('Cap servidor DNS de la comunitat no serveix').waitFor();
    await looked(page, 'modules/web-domain', 'phone');
    await page.setViewportSize(SIZES.desk);
    await looked(page, 'modules/web-domain', 'desk');
    await sure(page, button(domain, t.off), t.off, t.moves);
    await domain.getByText(t.none).waitFor();
    await closed(page);
  });

  it('is not green on a device that cannot resolve the name', async () => {
    const t = words('es');
    const browser = await launch(['--host-resolver-rules=MAP *.cloudy.internal ~NOTFOUND']);
    try {
      const page = await visit(browser, stage.attic, { locale: 'es', size: 'phone' });
      await goTo(page, 'start/names');
      await page.getByText(t.device.notHere).waitFor();
      await page.locator('summary', { hasText: t.device.https }).getByLabel(t.start.toDo).waitFor();
      await looked(page, 'start-unresolved', 'phone');
    } finally {
      await browser.close();
    }
  });

  it("shows a router's steps only once the DNS server is known to answer", async () => {
    const t = words('en').device;
    const browser = await launch(['--host-resolver-rules=MAP *.cloudy.internal ~NOTFOUND']);
    try {
      for (const serving of [false, true]) {
        const page = await visit(browser, stage.attic);
        const json = await stage.attic.get('/v1/modules');
        json.modules.find(({ id }) => id === 'bind').serving = serving;
        const answer = await holdRequests(page, '**/v1/modules', (it) => it.fulfill({ json }));
        // Not by goTo, which waits until everything has loaded.
        await page.evaluate(() => void (location.hash = '#/modules/web'));
        await page.getByText(t.privateDns).waitFor();
        const steps = page.getByText('OpenWrt');
        assert.equal(await steps.count(), 0);
        answer();
        await (serving ? steps : page.getByText(t.noDns)).waitFor();
        assert.equal(await steps.count(), serving ? 1 : 0);
      }
    } finally {
      await browser.close();
    }
  });
});
