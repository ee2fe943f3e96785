// What people do most, by the keyboard alone; `stacks` and `apps` have what needs an engine.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { button, card, goTo, row } from '../browser.mjs';
import { fill, fromTop, named, press, reach } from '../keys.mjs';
import { closed, open, openSignedOut, stage } from '../stage.mjs';
import { words } from '../words.mjs';

describe('the keyboard alone', () => {
  it('signs in, skips the menu, and uses a service', async () => {
    const t = words('en');
    const page = await openSignedOut({ locale: 'en' });
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await fill(page, t.app.login, 'admin');
    await fill(page, t.app.password, stage.attic.password);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: t.overview.title }).waitFor();
    await press(page, t.app.skip);
    assert.equal(await page.evaluate(() => document.activeElement.tagName), 'MAIN');
    await fromTop(page);
    await press(page, t.app.pages.community);
    await page.waitForFunction(
      (title) => document.activeElement.textContent === title,
      t.services.title,
    );
    await fill(page, t.services.search, 'Page of the roof');
    await page.getByText(t.services.shown(1)).waitFor();
    const popup = page.waitForEvent('popup');
    await press(page, t.services.open);
    const other = await popup;
    await other.waitForURL(stage.page);
    await other.close();
    await press(page, t.services.details);
    await card(page, t.services.reasons).waitFor();
    await closed(page);
  });

  it('stands at the heading as soon as another page is drawn', async () => {
    const page = await open({ at: 'services', locale: 'en' });
    await goTo(page, 'people');
    await page.waitForFunction(() => document.activeElement.tagName === 'H1');
    const focused = await page.evaluate(
      () =>
        new Promise((told) => {
          document.activeElement.blur();
          addEventListener('hashchange', async () => {
            // What draws the page comes before the next event.
            for (let i = 0; i < 10; i++) await undefined;
            told(document.activeElement.tagName);
          });
          location.hash = '#/people/users';
        }),
    );
    assert.equal(focused, 'H1');
    await closed(page);
  });

  it('adds a user, and removes one after a question, to which Escape says no', async () => {
    const t = words('ca').people;
    const page = await open({ at: 'people/users', locale: 'ca' });
    await row(page, 'admin').waitFor();
    await fill(page, words('ca').common.name, 'quim');
    await reach(page, t.role);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await fill(page, t.password, 'a long enough password 4');
    await page.keyboard.press('Enter');
    const user = row(page, 'quim');
    await user.getByText(t.roles.viewer).waitFor();
    await fromTop(page);
    await press(page, await user.locator('summary').textContent());
    await button(user, t.remove).waitFor();
    await reach(page, t.remove);
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.getByText(t.removeLoses('quim')).waitFor();
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'hidden' });
    assert.equal(await named(page), t.remove);
    await page.keyboard.press('Enter');
    await press(page, t.remove);
    await user.waitFor({ state: 'detached' });
    await closed(page);
  });

  it('changes how a module is set', async () => {
    const t = words('es').modules;
    const page = await open({ at: 'modules/squid', locale: 'es' });
    await press(page, t.turnOn);
    await page.getByRole('button', { name: t.restart }).waitFor();
    await fromTop(page);
    await press(page, t.settings);
    for (let i = 0; i < 2; i++) {
      await fromTop(page);
      await reach(page, words('es').needs.announce);
      await page.keyboard.press('Space');
      await press(page, t.save);
      await page.getByRole('status').getByText(t.applied).first().waitFor();
      await fromTop(page);
    }
    await closed(page);
  });
});
