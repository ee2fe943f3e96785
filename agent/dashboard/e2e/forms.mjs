// The forms of modules, made from what each says can be set.
import { button, goTo } from './browser.mjs';
import { stage } from './stage.mjs';

/** Returns what can be set of a module, by key. */
export async function settings(id) {
  return (await stage.attic.get(`/v1/modules/${id}/schema`)).properties;
}

/** What a setting is called on a page of that language. */
export function titled(setting, language = 'en') {
  return setting['x-titles']?.[language] ?? setting.title;
}

/** Turns a module on by its page, and returns once it runs. */
export async function turnOn(page, id, t) {
  await goTo(page, `modules/${id}`);
  await button(page, t.modules.turnOn).click();
  await page.getByRole('status').getByText(t.modules.applied).first().waitFor();
  await button(page, t.modules.restart).waitFor();
}

/** Opens the settings of a module that runs. */
export async function openSettings(page, t) {
  await page.locator('.fold > summary', { hasText: t.modules.settings }).click();
}

/** Saves what was changed in a module's form. */
export async function apply(page, t) {
  // The notice of an earlier change may still be shown.
  await Promise.all([
    page.waitForResponse((it) => it.request().method() === 'PUT' && it.url().endsWith('/config')),
    button(page, t.modules.save).click(),
  ]);
  await page.getByRole('status').getByText(t.modules.applied).first().waitFor();
}
