// The tasks of every day, each from the first page to its aim, in few presses: by keyboard, and on a phone.
import assert from 'node:assert/strict';
import { before, describe } from 'node:test';
import { button, card, everydayButtons, field, row } from '../browser.mjs';
import { until } from '../community.mjs';
import { savedApp } from '../filled.mjs';
import { count } from '../hands.mjs';
import { IMAGE, stage, workOver } from '../stage.mjs';
import { words } from '../words.mjs';

const t = words('en');

const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();

/**
 * Each with the presses that it may take from the first page on; opening the menu of a phone is one more.
 */
const TASKS = {
  'find out why a service does not work': [
    2,
    async (hand, page) => {
      await hand.go(t.app.pages.community);
      const tile = page.locator('.tile', { hasText: 'Weather of the valley' });
      await tile.getByText(t.common.failing).waitFor();
      await hand.press(tile.getByRole('link', { name: t.services.details }));
      await card(page, t.services.reasons).getByRole('listitem').first().waitFor();
    },
  ],
  'share a service': [
    3,
    async (hand, page) => {
      await hand.go(t.app.pages.community);
      await hand.press(page.getByRole('link', { name: t.services.share }));
      await hand.write(field(page, t.common.name), 'Choir');
      await hand.write(field(page, t.services.port), `${stage.web.port}`);
      await hand.press(button(page, t.services.shareIt));
      await until('another node knows it', async () =>
        (await stage.roof.get('/v1/services')).services.some((one) => one.name === 'Choir'),
      );
    },
  ],
  'install an app and open it': [
    4,
    async (hand, page) => {
      await hand.press(page.getByRole('link', { name: t.overview.add }));
      await hand.press(page.getByRole('link', { name: 'Pinboard' }));
      const form = card(page, t.apps.install);
      // Not counted: only this test needs another name and port.
      await form.getByText(t.apps.advanced).click();
      await hand.write(field(form, t.apps.stackName), 'board');
      await hand.write(field(form, 'Port'), '18081');
      await hand.press(button(form, t.apps.forEverybody));
      await heading(page, 'board');
      const popup = page.waitForEvent('popup');
      await hand.press(page.getByRole('link', { name: t.common.open }));
      // The engine of the tests has a network of its own, which no browser reaches.
      await (await popup).close();
      await page.locator('main .job').waitFor({ state: 'detached' });
      const buttons = await everydayButtons(page);
      assert.ok(buttons.length <= 4, buttons.join());
    },
  ],
  'run a Compose file with a variable': [
    4,
    async (hand, page) => {
      await hand.press(page.getByRole('link', { name: t.overview.manage }));
      await hand.press(page.getByRole('link', { name: t.containers.make }));
      await hand.write(field(page, t.containers.stackName), 'pasted');
      const file =
        `services: {a: {image: "${IMAGE}", network_mode: none, stop_grace_period: 1s, ` +
        'environment: {WORD: "${WORD:?what it says}"}, command: [sh, -c, "echo $$WORD; sleep 9999"]}}';
      await hand.write(page.getByRole('textbox', { name: t.containers.files }), file);
      await hand.press(button(page, t.containers.saveStack));
      await hand.write(field(page, 'WORD'), 'hello');
      await hand.press(button(page, t.containers.saveStack));
      await heading(page, 'pasted');
      await page.getByLabel(t.containers.log, { exact: true }).getByText('hello').first().waitFor();
    },
  ],
  'add somebody': [
    2,
    async (hand, page) => {
      await hand.go(t.app.pages.people);
      const form = card(page, t.people.add);
      await hand.write(field(form, t.common.name), 'rosa');
      await hand.write(field(form, t.people.password), 'a long enough password 7');
      await hand.press(button(form, t.people.add));
      await row(page, 'rosa').getByText(t.people.family).waitFor();
    },
  ],
  'see who changed what': [
    1,
    async (hand, page) => {
      await hand.press(page.getByRole('link', { name: t.app.pages.activity }));
      await row(page, 'admin').first().waitFor();
    },
  ],
  'turn a module on': [
    3,
    async (hand, page) => {
      await hand.press(page.getByRole('link', { name: t.app.pages.modules }));
      const tile = page.locator('.tile', { hasText: 'Web proxy' });
      await hand.press(tile.getByRole('link', { name: t.modules.turnOn }));
      await hand.press(button(page, t.modules.turnOn));
      await button(page, t.modules.restart).waitFor();
    },
  ],
  'restore an app': [
    3,
    async (hand, page) => {
      const before = await restored();
      await hand.go(t.app.pages.backups);
      await hand.press(button(row(page, 'recipes'), t.apps.restore).first());
      await hand.press(button(page.getByRole('dialog'), t.apps.restore));
      await until('the app is restored', async () => (await restored()) > before);
      await workOver();
    },
  ],
  'open an app': [
    1,
    async (hand, page) => {
      const popup = page.waitForEvent('popup');
      await hand.press(page.locator('.apps a[target]').first());
      await (await popup).close();
    },
  ],
  'see what is wrong': [
    0,
    async (_, page) => {
      await card(page, t.overview.needs).getByText('Broken radio').waitFor();
    },
  ],
};

/** Returns how many backups were restored. */
async function restored() {
  const { jobs } = await stage.attic.get('/v1/jobs');
  return jobs.filter((one) => one.action === 'backup.restore' && one.state === 'done').length;
}

const ENGINE = { skip: IMAGE ? false : 'needs a container engine' };

describe('everyday tasks', ENGINE, () => {
  before(async () => {
    const { attic, roof } = stage;
    const check = { kind: 'tcp', interval: '1s', timeout: '1s', down: 1 };
    await roof.announce('Weather of the valley', 9, { check });
    await attic.announce('Broken radio', 9, { check });
    await savedApp();
  });

  count(TASKS);
});
