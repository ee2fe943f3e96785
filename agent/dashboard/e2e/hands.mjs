// Does tasks from the first page to their aim, and counts the presses: with a mouse, on a phone, by keyboard.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { goTo } from './browser.mjs';
import { closed, open } from './stage.mjs';

const PHONE = { width: 390, height: 844 };
const MOST_TABS = 400;

/** A mouse, or a finger, with a keyboard to write; it counts what it presses. */
class Pointer {
  presses = 0;

  constructor(page, kind) {
    Object.assign(this, { page, kind });
  }

  async press(target) {
    this.presses++;
    await target.click();
  }

  async write(target, text) {
    await target.fill(text);
  }

  /** Presses an entry of the menu, of which a phone shows the first. */
  async go(entry) {
    const link = this.page.locator('#menu').getByRole('link', { name: entry, exact: true });
    if (!(await link.isVisible())) await this.press(this.page.locator('#menu summary'));
    await this.press(link);
  }

  async tick(target) {
    await this.press(target);
  }

  async choose(target, value) {
    this.presses++;
    await target.selectOption(value);
  }
}

function focusOf(one) {
  if (!one.isConnected) return 'gone';
  return one === document.activeElement ? 'here' : 'elsewhere';
}

/** The same by keyboard alone. */
class Keyboard extends Pointer {
  async press(target) {
    this.presses++;
    await this.reach(target);
    await this.page.keyboard.press('Enter');
  }

  async write(target, text) {
    await this.reach(target);
    await this.page.keyboard.press('Control+a');
    await this.page.keyboard.type(text);
  }

  async tick(target) {
    this.presses++;
    await this.reach(target);
    await this.page.keyboard.press('Space');
  }

  async choose(target, value) {
    this.presses++;
    await this.reach(target);
    while ((await target.inputValue()) !== value) await this.page.keyboard.press('ArrowDown');
  }

  async reach(target) {
    await target.waitFor();
    await this.page.evaluate(() => document.activeElement.blur());
    // Finding it by its role takes longer than many keys: so only when it was drawn anew.
    let found = await target.elementHandle();
    for (let i = 0; i < MOST_TABS; i++) {
      await this.page.keyboard.press('Tab');
      let focus = await found.evaluate(focusOf);
      if (focus === 'gone') {
        found = await target.elementHandle();
        focus = await found.evaluate(focusOf);
      }
      if (focus === 'here') return;
    }
    assert.fail(`${target} is not reached`);
  }
}

/**
 * Makes a test of each task with each hand: [presses, work, what is done after it, and before].
 * A mouse has the keyboard's pages and the phone's presses: CLOUDY_HANDS=mouse counts with it.
 */
export function count(tasks) {
  for (const kind of process.env.CLOUDY_HANDS?.split(',') ?? ['phone', 'keyboard']) {
    for (const [name, [most, work, undo, ready]] of Object.entries(tasks)) {
      it(`${name}, by ${kind}`, async (test) => {
        await ready?.(kind);
        const page = await open({ locale: 'en' });
        if (kind === 'phone') await page.setViewportSize(PHONE);
        await goTo(page, '');
        const hand = new (kind === 'keyboard' ? Keyboard : Pointer)(page, kind);
        await work(hand, page, kind);
        test.diagnostic(`${hand.presses} presses`);
        const menu = kind === 'phone' ? 1 : 0;
        assert.ok(hand.presses <= most + menu, `${hand.presses} presses`);
        await undo?.();
        await closed(page, /40[49]|503/);
      });
    }
  }
}
