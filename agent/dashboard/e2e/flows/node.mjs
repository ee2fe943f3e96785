// How the node is, and how it is configured.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { button, card, field, goTo, row, sure, visit } from '../browser.mjs';
import { until } from '../community.mjs';
import { closed, looked, open, stage } from '../stage.mjs';
import { words } from '../words.mjs';

describe('the doctor', () => {
  it('looks again, and hands out what helps from afar, without a secret', async () => {
    const t = words('es').doctor;
    const page = await open({ at: 'doctor', locale: 'es' });
    await page.locator('.needs li').first().waitFor();
    const answer = page.waitForResponse('**/v1/doctor');
    await button(page, t.again).click();
    // Within the same second it may find just the same.
    assert.ok([200, 304].includes((await answer).status()));
    const download = page.waitForEvent('download');
    await card(page, t.bundle).getByRole('link', { name: t.download }).click();
    const file = await download;
    assert.equal(file.suggestedFilename(), 'cloudy-support.json');
    const text = readFileSync(await file.path(), 'utf8');
    assert.equal(JSON.parse(text).config.node.name, 'attic');
    for (const secret of ['lab-word', stage.attic.password]) assert.ok(!text.includes(secret));
    await closed(page);
  });
});

describe('what the doctor finds', () => {
  it('is said in the language of the reader', async () => {
    const page = await open({ at: 'doctor', locale: 'ca' });
    await page.getByText('gossip no va xifrat: qui arriba al port s’hi pot unir').waitFor();
    await closed(page);
  });
});

describe('what the doctor advises', () => {
  it('is a form: a key is filled in, and the node comes back with it', async () => {
    const t = words('en');
    const { cellar } = stage;
    const page = await visit(stage.browser, cellar);
    await goTo(page, 'doctor');
    assert.doesNotMatch(await page.getByRole('main').innerText(), /cloudy [a-z]/);
    assert.match(await field(page, t.remedies.key).inputValue(), /^\S{43}=$/);
    await looked(page, 'remedies', 'desk');
    await sure(page, button(page, t.remedies.useKey), t.remedies.useKey, t.remedies.keyLoses);
    await until('it is encrypted', async () => (await cellar.get('/v1/agent')).encrypted);
    await closed(page, /Failed to load resource|ERR_/);
  });
});

describe('what the node refuses', () => {
  it('is said in the language of the reader', async () => {
    const page = await open({ at: 'modules/none', locale: 'ca' });
    await page.getByText('No hi ha cap mòdul none. Hi ha: ').waitFor();
    await closed(page, /404.*\/modules\/none/);
  });
});

describe('the settings', () => {
  it('tell where each key is written and what the dashboard wrote, and are read again', async () => {
    const t = words('ca').settings;
    const page = await open({ at: 'settings', locale: 'ca', size: 'phone' });
    await row(page, 'node.latitude')
      .filter({ hasText: /41\.6523.*cloudy\.yaml:\d+/ })
      .waitFor();
    await page.getByLabel(t.all).check();
    await row(page, 'gossip.compression').getByText(t.byDefault).waitFor();
    const popup = page.waitForEvent('popup');
    await page.getByRole('link', { name: `${t.manual}: gossip` }).click();
    const manual = await popup;
    await manual.getByText('#').first().waitFor();
    await manual.close();
    await button(page, t.reload).click();
    await page.getByText(t.reloaded).waitFor();
    await page.locator('.card').getByRole('link', { name: t.modules }).click();
    await page.getByRole('heading', { level: 1, name: words('ca').modules.title }).waitFor();
    await closed(page);
  });
});
