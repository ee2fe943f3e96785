// Copies at neighbours: asked for, made, proved, and the paper that brings all back.
import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { describe, it } from 'node:test';
import { button, card, field, goTo, row } from '../browser.mjs';
import { turnOn } from '../forms.mjs';
import { closed, looked, open, plugIn, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const BASE = '/v1/modules/copies';

describe(
  'Off-site backups',
  { skip: existsSync('/usr/bin/restic') ? false : 'needs restic' },
  () => {
    it('has copies on a disk that is plugged in, by one press', async () => {
      const t = words('en').copies;
      const unplug = plugIn('/dev/shm');
      const page = await open({ locale: 'en', size: 'phone' });
      await page.getByText(t.plugged('shm')).waitFor();
      await looked(page, 'disk', 'phone');
      await button(page, t.keep).click();
      await page.getByText(t.kept('shm')).waitFor();
      await page.getByText(t.plugged('shm')).waitFor({ state: 'detached' });
      await goTo(page, 'modules/copies');
      const own = card(page, t.own);
      await button(own, t.now).click();
      await row(own, 'shm').getByText(t.itself).waitFor();
      await closed(page);
      await stage.attic.call('DELETE', `${BASE}/neighbours/shm`, {});
      const config = await stage.attic.get(`${BASE}/config`);
      await stage.attic.call('PUT', `${BASE}/config`, { ...config, enabled: false });
      unplug();
      rmSync('/dev/shm/cloudy-copies', { recursive: true });
    });

    it('asks a neighbour, copies once it agrees, and says what was not proved', async () => {
      const t = words('en').copies;
      const page = await open({ at: 'modules/copies', locale: 'en' });
      await turnOn(page, 'copies', words('en'));
      await card(page, t.own).getByText(t.none).waitFor();
      const ask = card(page, t.ask);
      await ask.getByLabel(t.node).selectOption('roof');
      await field(ask, t.room).fill('100m');
      await button(ask, t.ask).click();
      const roof = row(card(page, t.own), 'roof');
      await roof.getByText(t.waits).waitFor();
      await stage.roof.call('POST', `${BASE}/guests`, { node: 'attic', room: '100m' });
      await button(card(page, t.own), t.now).click();
      await roof.getByText(t.has).waitFor();
      await roof.getByText(t.partly(1)).waitFor();
      await roof.getByText(t.itself).waitFor();
      await button(roof, t.check).click();
      await roof.getByText(t.proved).waitFor();
      await looked(page, 'modules/copies', 'desk');
      await closed(page);
    });

    it('shows the recovery sheet to print, and forgets it', async () => {
      const t = words('es').recovery;
      const page = await open({ at: 'modules/copies', locale: 'es', size: 'phone' });
      await button(card(page, t.sheet), t.show).click();
      const paper = page.locator('.paper');
      await paper.getByText(t.sheetOf('attic')).waitFor();
      assert.match(
        await paper.innerText(),
        /([2-9A-Z]{5}-){6}[2-9A-Z]{5}[^]*cloudy restore --from roof/,
      );
      await looked(page, 'modules/copies-sheet', 'phone');
      await page.emulateMedia({ media: 'print' });
      assert.equal(await button(card(page, t.sheet), t.print).isVisible(), false);
      await page.emulateMedia({ media: 'screen' });
      await button(card(page, t.sheet), t.hide).click();
      await paper.waitFor({ state: 'detached' });
      await closed(page);
    });

    it('asks for the recovery sheet until it is saved', async () => {
      const t = words('en').recovery;
      const page = await open({ at: 'doctor', locale: 'en' });
      await page.getByRole('link', { name: t.sheet }).click();
      const sheet = card(page, t.sheet);
      await sheet.getByText(t.notSaved).waitFor();
      await button(sheet, t.show).click();
      await sheet.getByText('cloudy restore --from roof').waitFor();
      await looked(page, 'apps/backups-sheet', 'desk');
      await button(sheet, t.confirm).click();
      await sheet.getByText(t.isSaved, { exact: true }).waitFor();
      const { checks } = await stage.attic.get('/v1/doctor');
      assert.ok(checks.every((check) => check.code !== 'backup-sheet'));
      await closed(page);
    });

    it('tells who asks for room, and gives some', async () => {
      const t = words('ca').copies;
      await stage.roof.call('POST', `${BASE}/neighbours`, { node: 'attic', room: '1g' });
      const page = await open({ locale: 'ca', size: 'phone' });
      const request = row(page, t.asks('roof'));
      await request.getByRole('link', { name: t.answer }).click();
      const guests = card(page, t.guests);
      await button(row(guests, t.asks('roof')), t.allow).click();
      await row(guests, 'roof').getByText(t.noCopy).waitFor();
      await looked(page, 'modules/copies', 'phone');
      await closed(page);
    });
  },
);
