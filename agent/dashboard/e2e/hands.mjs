// Does tasks from the first page to their aim, and counts the presses: by keyboard, and on a phone.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { SIZES } from './browser.mjs';
import { closed, looked, open } from './stage.mjs';

const PHONE = { width: 390, height: 844 };
const MOST_TABS = 400;
const TABS_AT_ONCE = 6;

/** Keeps the key Tab from leading away from a control, until the key is let go. */
function stopTabAt(one) {
  const hold = (event) => one === document.activeElement && event.preventDefault();
  addEventListener('keydown', hold, true);
  addEventListener('keyup', () => removeEventListener('keydown', hold, true), { once: true });
}

function focusOf(one) {
  if (!one.isConnected) return 'gone';
  return one === document.activeElement ? 'here' : 'elsewhere';
}

/** Keeps the next click from the page, and notes whether it was on what has the focus. */
function holdBackClick() {
  globalThis.clicked = false;
  const hold = (event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    globalThis.clicked = event.target === document.activeElement;
  };
  addEventListener('click', hold, { capture: true, once: true });
}

/**
 * Takes each step twice: by keyboard alone on a desk, and with a finger on a phone. The click that
 * a key makes is held back, so that the node does the work once.
 */
class Hand {
  presses = 0;
  /** Those that only a phone needs. */
  menus = 0;

  constructor(page) {
    this.page = page;
  }

  async press(target, key = 'Enter') {
    await this.strike(target, key);
    await target.click();
  }

  tick(target) {
    return this.press(target, 'Space');
  }

  /** Presses an entry of the menu, of which a phone shows the first. */
  async go(entry) {
    const link = this.page.locator('#menu').getByRole('link', { name: entry, exact: true });
    await this.strike(link, 'Enter');
    if (!(await link.isVisible())) {
      this.menus++;
      await this.page.locator('#menu summary').click();
    }
    await link.click();
  }

  async write(target, text) {
    await target.click({ trial: true });
    await this.byKeys(target, async (keyboard) => {
      await keyboard.press('Control+a');
      await keyboard.type(text);
    });
  }

  async choose(target, value) {
    this.presses++;
    await target.click({ trial: true });
    await this.byKeys(target, async (keyboard) => {
      while ((await target.inputValue()) !== value) await keyboard.press('ArrowDown');
    });
  }

  /** Does what `looked` does, at both sizes. */
  async look(place) {
    await this.onDesk(() => looked(this.page, place, 'desk'));
    await looked(this.page, place, 'phone');
  }

  strike(target, key) {
    this.presses++;
    return this.byKeys(target, async (keyboard) => {
      await this.page.evaluate(holdBackClick);
      await keyboard.press(key);
      assert.ok(await this.page.evaluate(() => globalThis.clicked), `${key} presses ${target}`);
    });
  }

  byKeys(target, work) {
    return this.onDesk(async () => {
      await this.reach(target);
      await work(this.page.keyboard);
    });
  }

  async onDesk(work) {
    await this.page.setViewportSize(SIZES.desk);
    await work();
    await this.page.setViewportSize(PHONE);
  }

  async reach(target) {
    const { keyboard } = this.page;
    await target.waitFor();
    await this.page.evaluate(() => document.activeElement.blur());
    let found;
    let focus = 'gone';
    for (let i = 0; i < MOST_TABS && focus !== 'here'; i += TABS_AT_ONCE) {
      // Finding it by its role takes longer than many keys: so only when it was drawn anew.
      if (focus === 'gone') {
        found = await target.elementHandle();
        await found.evaluate(stopTabAt);
      }
      // Held down, so that no picture is drawn between the steps.
      await Promise.all(Array.from({ length: TABS_AT_ONCE }, () => keyboard.down('Tab')));
      focus = await found.evaluate(focusOf);
    }
    await keyboard.up('Tab');
    assert.equal(focus, 'here', `${target} is not reached`);
  }
}

/** Makes a test of each task: [presses, work, what is done before it]. */
export function count(tasks) {
  for (const [name, [most, work, ready]] of Object.entries(tasks)) {
    it(name, async (test) => {
      await ready?.();
      const page = await open({ locale: 'en', size: 'phone' });
      await page.setViewportSize(PHONE);
      const hand = new Hand(page);
      await work(hand, page);
      const counted = `${hand.presses} presses, on a phone ${hand.presses + hand.menus}`;
      test.diagnostic(counted);
      assert.ok(hand.presses <= most && hand.menus <= 1, counted);
      await closed(page, /40[49]|503/);
    });
  }
}
