// Requests in both directions, a yes, and the end of all of it.
import { describe, it } from 'node:test';
import { button, card, row, sure } from '../browser.mjs';
import { until } from '../community.mjs';
import { closed, looked, open, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const statesAtRoof = async () =>
  (await stage.roof.get('/v1/agreements')).agreements.map((one) => one.state).join();

describe('agreements', () => {
  for (const [locale, size] of [
    ['ca', 'phone'],
    ['en', 'desk'],
  ]) {
    it(`are asked for, granted and ended on a ${size}`, async () => {
      const t = words(locale).neighbours;
      const page = await open({ at: 'neighbours', locale, size });
      await until('roof asks', () =>
        stage.roof.call('POST', '/v1/agreements', { node: 'attic', kind: 'tunnel' }).then(
          () => true,
          () => false,
        ),
      );
      const roof = card(page, 'roof');
      await roof.getByText(t.gives.tunnel).waitFor();
      await page.getByLabel(t.node).fill('Roof');
      await button(page, t.ask).click();
      await row(roof, t.backup).getByText(t.asked).waitFor();
      await looked(page, 'neighbours', size);
      await button(roof, t.allow).click();
      await until('roof has both', async () => (await statesAtRoof()) === 'asked,granted');
      await sure(page, button(roof, t.endAll), t.end, t.endLoses);
      await until('both are over', async () => (await statesAtRoof()) === 'refused,ended');
      await closed(page);
    });
  }
});
