// Apps: from a signed catalogue to a stack, its backups and its schedule.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { advanced, button, card, everydayButtons, goTo, row, SIZES, sure } from '../browser.mjs';
import { until } from '../community.mjs';
import * as keys from '../keys.mjs';
import { closed, IMAGE, looked, open, publish, stage, workOver } from '../stage.mjs';
import { words } from '../words.mjs';

describe('apps', { skip: IMAGE ? false : 'needs a container engine' }, () => {
  it('come from catalogues that are added and looked at again', async () => {
    const t = words('es').apps;
    const page = await open({ at: 'apps', locale: 'es' });
    await page
      .locator('.tabs')
      .getByRole('link', { name: words('es').app.pages.catalogues })
      .click();
    await page.getByText(t.noCatalogues).waitFor();
    await page.getByLabel(t.source).fill(`http://127.0.0.1:${stage.web.port}/`);
    await button(page, t.add).click();
    const near = row(page, 'near');
    await near.waitFor();
    const refreshed = page.waitForResponse('**/v1/catalogues/near/refresh');
    await button(near, t.refresh).click();
    assert.equal((await refreshed).status(), 202);
    await page
      .getByRole('navigation', { name: t.title })
      .getByRole('link', { name: words('es').app.pages.apps, exact: true })
      .click();
    await page.getByLabel(words('es').common.search).fill('apunta');
    await page.getByText('Apunta cosas').waitFor();
    await page.waitForFunction(() => document.querySelectorAll('.tile').length === 1);
    await closed(page);
  });

  it('are the first step of a guide that the box remembers', async () => {
    const t = words('ca');
    await stage.attic.call('PUT', '/v1/guide', { open: true });
    const page = await open({ locale: 'ca', size: 'phone' });
    await page.getByRole('link', { name: t.overview.guide }).click();
    const suggested = page.locator('.guide > details:first-child .suggested').first();
    const title = await suggested.locator('strong').innerText();
    const steps = await page.locator('.guide > details > summary h2').allInnerTexts();
    assert.deepEqual(steps.slice(0, 3), [t.start.app, t.start.family, t.nightly.title]);
    assert.equal(steps.at(-1), t.device.https);
    await atBothWidths(page, 'guide');
    await suggested.click();
    await page.getByRole('heading', { level: 1, name: title }).waitFor();
    await goTo(page, 'start/names');
    await button(page, t.device.turnOn).waitFor();
    await button(page, t.start.dismiss).click();
    await page.getByRole('heading', { level: 1, name: t.overview.title }).waitFor();
    assert.deepEqual(await stage.attic.get('/v1/guide'), { open: false });
    await closed(page);
  });

  // The engine's network has nothing but loopback.
  it('say once that the box has no Internet', async () => {
    const t = words('ca');
    await stage.attic.call('POST', '/v1/apps/static-site/install', {
      catalogue: 'cloudy',
      audience: 'everybody',
    });
    await workOver();
    const page = await open({ locale: 'ca', size: 'phone' });
    await page.locator('.apps').getByText(t.overview.notInstalled).click();
    const begun = page.waitForResponse('**/v1/stacks/static-site/up');
    await button(page, t.common.retry).click();
    await begun;
    await workOver();
    await button(page, t.common.retry).waitFor();
    const said = page.getByRole('main').getByText(t.offline.title);
    await until('it is said once', async () => (await said.count()) === 1);
    await page.getByRole('link', { name: t.offline.stick }).waitFor();
    assert.equal(await page.locator('main .primary').count(), 1);
    assert.doesNotMatch(await page.getByRole('main').innerText(), /dial /);
    await atBothWidths(page, 'offline');
    await page.locator('.offline summary').click();
    await page.getByText(/dial /).waitFor();
    const { remove, removeStackLoses } = t.containers;
    await sure(page, button(page, remove), remove, removeStackLoses('static-site'));
    await page.getByRole('heading', { level: 1, name: t.containers.manage }).waitFor();
    await workOver();
    assert.deepEqual((await stage.attic.get('/v1/installed')).installed, []);
    await closed(page, /404/);
  });

  it('warn before they are installed', async () => {
    const page = await open({ at: 'apps', locale: 'ca', size: 'phone' });
    await page.getByLabel(words('ca').common.search).fill('baikal');
    await page.locator('a[href*=baikal]').first().click();
    await card(page, words('ca').apps.install).getByText('s’instal·la tancada').waitFor();
    await looked(page, 'apps/warnings', 'phone');
    await closed(page);
  });

  it('are installed by a form made of what they ask for, with the keyboard', async () => {
    const t = words('en');
    const page = await open({ at: 'apps', locale: 'en', size: 'phone' });
    await page.getByRole('link', { name: 'Notes' }).waitFor();
    await keys.press(page, 'Notes');
    await page.getByText('A place for notes.').waitFor();
    await page.getByRole('heading', { level: 1, name: 'Notes' }).waitFor();
    await page.waitForFunction(() => document.activeElement.tagName === 'H1');
    const form = card(page, t.apps.install);
    await button(form, t.apps.install).click();
    assert.ok(await form.getByLabel('Owner').evaluate((input) => input.validity.valueMissing));
    assert.equal(await form.getByLabel('Title').isVisible(), false);
    await form.getByText(t.apps.advanced).click();
    await form.getByLabel('Title').fill('Recipes');
    await form.getByLabel('Pages').fill('12');
    await form.getByLabel('Open').check();
    await form.getByLabel('Colour').selectOption('blue');
    await page.locator('h1').focus();
    await keys.fill(page, 'Owner', 'Maria');
    await keys.fill(page, 'Password', 'long enough for it');
    await keys.fill(page, t.apps.stackName, 'recipes');
    await keys.press(page, t.apps.install);
    await page.getByRole('heading', { level: 1, name: 'recipes' }).waitFor();
    await page.locator('.lead').getByText(t.common.ok).waitFor();
    assert.equal(await page.locator('.log').count(), 0);
    await advanced(page);
    await page
      .getByLabel(t.containers.log, { exact: true })
      .getByText('Recipes of Maria, blue')
      .waitFor();
    await closed(page);
  });

  it('stand on the first page, with how to sign in for those who may', async () => {
    const t = words('es');
    const page = await open({ locale: 'es', size: 'phone' });
    await page.locator('.glance').getByText(t.nightly.notYet).waitFor();
    await page
      .locator('.glance')
      .getByText(/libres de/)
      .waitFor();
    await card(page, t.overview.recent).getByText('Instalar Notas').waitFor();
    assert.doesNotMatch(await card(page, t.overview.recent).innerText(), /recipes/);
    await page.locator('.apps li:not(.off)').getByRole('link', { name: 'Notas' }).click();
    const tile = page.locator('.access');
    await button(tile, t.overview.login).click();
    await tile.getByText('long enough for it').waitFor();
    await button(tile, t.overview.hideLogin).click();
    await tile.getByText('long enough for it').waitFor({ state: 'detached' });
    await goTo(page, 'activity');
    await row(page, t.activity.deeds['app.login'].replace('#', 'recipes')).first().waitFor();
    await closed(page);
  });

  it('are saved, by hand and by a schedule, and brought back', async () => {
    // Its containers run before the node has seen that they stay well.
    await workOver();
    const t = words('ca').apps;
    const page = await open({ at: 'apps/backups', locale: 'ca' });
    await row(page, 'recipes').getByRole('link').waitFor();
    assert.equal(await page.locator('.night:not(.gap)').count(), 0);
    await row(page, 'recipes').getByRole('link').click();
    await card(page, words('ca').nights.kept).waitFor();
    await button(page, words('ca').nightly.now).click();
    const backups = card(page, words('ca').nights.kept).getByRole('listitem');
    await backups.first().waitFor();
    await workOver();
    await stage.attic.cloudy('stack', 'rm', 'recipes', '--data');
    await goTo(page, 'apps/backups');
    const backup = row(page, 'recipes');
    await button(backup, t.restore).click();
    await button(page.getByRole('dialog'), t.restore).click();
    await until('it is back', async () =>
      (await stage.attic.get('/v1/stacks')).stacks.some(
        (one) => one.name === 'recipes' && one.state === 'ok',
      ),
    );
    await workOver();
    await page.getByRole('link', { name: t.schedules }).click();
    await page.getByLabel(t.stack).selectOption('recipes');
    await page.getByLabel(t.every).fill('04:15');
    await button(page, t.set).click();
    const schedule = row(page, '04:15');
    await button(schedule, t.end).click();
    await schedule.waitFor({ state: 'detached' });
    // It has data, so the page offers to go on.
    await button(page, words('ca').nightly.turnOn).click();
    await row(page, 'recipes')
      .filter({ has: button(page, t.end) })
      .waitFor();
    await page.locator('.back').click();
    await page.locator('.nights').getByRole('link', { name: 'recipes' }).click();
    await backups.first().waitFor();
    const before = await backups.count();
    await backups.first().getByRole('link').click();
    await button(page, t.remove).click();
    await button(page.getByRole('dialog'), t.remove).click();
    await until('one is gone', async () => (await backups.count()) === before - 1);
    await closed(page);
  });

  it('are updated when their catalogue has another version and somebody says so', async () => {
    const t = words('en');
    const label = { en: 'Email' };
    await publish(2, '1.1', { name: 'EMAIL', type: 'string', label, required: true });
    const page = await open({ at: 'apps/catalogues', locale: 'en', size: 'phone' });
    await button(row(page, 'near'), t.apps.refresh).click();
    await until('the news is known', async () => (await recipes()).app.newest === '1.1');
    await goTo(page, 'stacks');
    const tile = page.locator('.tile', { hasText: 'recipes' });
    await tile.getByText(t.apps.available('1.1')).waitFor();
    await tile.getByRole('link', { name: 'recipes' }).click();
    const app = card(page, t.apps.app);
    const offer = card(page, t.containers.newVersion);
    await offer.getByText('No neighbour has tried this version yet.').waitFor();
    await card(page, t.nightly.title).waitFor();
    await button(page, t.overview.login).waitFor();
    const press = button(offer, t.apps.updateTo('1.1'));
    await press.waitFor();
    assert.deepEqual(await everydayButtons(page), [t.overview.login, t.apps.updateTo('1.1')]);
    await advanced(page);
    await app.getByLabel('Update it').selectOption('tried');
    await app.getByText('once two neighbours have run').waitFor();
    await looked(page, 'stacks/update', 'phone');
    await page.setViewportSize(SIZES.desk);
    await looked(page, 'stacks/update', 'desk');
    await page.setViewportSize(SIZES.phone);
    await press.click();
    assert.ok(await offer.getByLabel('Email').evaluate((input) => input.validity.valueMissing));
    await offer.getByLabel('Email').fill('maria@example.org');
    await sure(page, press, t.apps.updateTo('1.1'), t.apps.updateLoses);
    await press.waitFor({ state: 'detached' });
    await app.getByText('1.1', { exact: true }).waitFor();
    await page
      .getByLabel(t.containers.log, { exact: true })
      .getByText('Recipes of Maria, blue')
      .last()
      .waitFor();
    await app.getByRole('link', { name: 'notes' }).click();
    await row(card(page, t.apps.installedAs), 'recipes')
      .getByText('1.1', { exact: true })
      .waitFor();
    await closed(page);
  });

  it('take other answers, run their actions and show their secrets', async () => {
    await workOver();
    const t = words('en').appSettings;
    const page = await open({ at: 'stacks/of/recipes', locale: 'en', size: 'phone' });
    const app = card(page, words('en').apps.app);
    await page.getByText('notes 1.1 is past its end of life').waitFor();
    await advanced(page);
    await app.getByText(t.title).click();
    await app.getByLabel('Whom').fill('Joan');
    await button(app, 'Greet').click();
    await app.getByText('hello Joan').waitFor();
    await button(app, t.secrets).click();
    await app.getByText('long enough for it').waitFor();
    await looked(page, 'stacks/app-settings', 'phone');
    await page.setViewportSize(SIZES.desk);
    await looked(page, 'stacks/app-settings', 'desk');
    const { version } = await recipes();
    await app.getByLabel('Pages').fill('13');
    await button(app, t.apply).click();
    await until('it is applied', async () => (await recipes()).version > version);
    await workOver();
    const { fields } = await stage.attic.get('/v1/installed/recipes/settings');
    assert.equal(fields.find((field) => field.label === 'Pages').value, '13');
    await closed(page);
  });

  it('say which of their files somebody changed before an update replaces them', async () => {
    const t = words('ca');
    const label = { en: 'Motto' };
    await publish(3, '1.2', { name: 'MOTTO', type: 'string', label, default: 'none' });
    const page = await open({ at: 'stacks/of/recipes/advanced', locale: 'ca' });
    const text = page.getByLabel(t.containers.files, { exact: true }).locator('textarea');
    await text.fill(`${await text.inputValue()}\n# mine\n`);
    await button(page, t.containers.saveStack).click();
    const { version } = await recipes();
    await until('it is applied', async () => (await recipes()).version > version);
    await stage.attic.cloudy('catalogue', 'refresh', 'near');
    const press = button(card(page, t.containers.newVersion), t.apps.updateTo('1.2'));
    const loses = t.apps.editedLoses('compose.yaml', version + 1);
    await sure(page, press, t.apps.updateTo('1.2'), loses);
    await press.waitFor({ state: 'detached' });
    assert.equal((await recipes()).app.version, '1.2');
    await closed(page);
  });

  it('of a catalogue that is forgotten can be installed no longer, and those that are stay', async () => {
    const t = words('es').apps;
    const page = await open({ at: 'apps/catalogues', locale: 'es' });
    await sure(page, button(row(page, 'near'), t.forget), t.forget, t.forgetLoses('near'));
    await page.getByText(t.noCatalogues).waitFor();
    await goTo(page, 'stacks');
    await page.locator('.tile', { hasText: 'recipes' }).waitFor();
    await closed(page);
  });
});

async function atBothWidths(page, place) {
  for (const size of ['desk', 'phone']) {
    await page.setViewportSize(SIZES[size]);
    await looked(page, place, size);
  }
}

/** The stack that came of the app. */
async function recipes() {
  return (await stage.attic.get('/v1/stacks')).stacks.find((one) => one.name === 'recipes');
}
