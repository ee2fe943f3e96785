// Finds controls with the key Tab, by what they are called, and uses them.
import assert from 'node:assert/strict';

const MOST = 250;

/** What is focused is called, by label, name or text. */
export function named(page) {
  return page.evaluate(() => {
    const { activeElement: one } = document;
    const label = one.labels?.[0]?.querySelector('.label') ?? one.labels?.[0];
    return (one.ariaLabel || label?.textContent || one.textContent || '').trim();
  });
}

/** Presses a key until what is focused has that name. */
export async function reach(page, name, key = 'Tab') {
  for (let i = 0; i < MOST; i++) {
    await page.keyboard.press(key);
    if ((await named(page)) === name) {
      const shown = await page.evaluate(() => document.activeElement.matches(':focus-visible'));
      assert.ok(shown, `one sees that ${name} is focused`);
      return;
    }
  }
  assert.fail(`nothing called ${name} can be reached with ${key}`);
}

export async function press(page, name) {
  await reach(page, name);
  await page.keyboard.press('Enter');
}

export async function fill(page, name, text) {
  await reach(page, name);
  await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
}

/** Begins at the top of the page. */
export const fromTop = (page) => page.evaluate(() => document.activeElement.blur());
