// The owner of a stolen box on a phone, for RevocationIT: revocation.mjs URL PASSWORD KEY ADDRESS
import assert from 'node:assert/strict';
import { audit, button, goTo, launch, overflow, signIn, SIZES, sure } from './browser.mjs';
import { words } from './words.mjs';

const [url, password, key, address] = process.argv.slice(2);
const t = words('en').revocation;
const browser = await launch([]);
const page = await browser.newPage({
  viewport: SIZES.phone,
  locale: 'en',
  reducedMotion: 'reduce',
});
page.setDefaultTimeout(Number(process.env.CLOUDY_PATIENCE ?? 180_000));

async function revoke(typed) {
  await page.getByLabel(t.sheet.recovery_key).fill(typed);
  await sure(page, button(page, t.revoke), t.revoke, t.loses);
}

try {
  await page.goto(url);
  await signIn(page, 'admin', password);
  await goTo(page, 'network/attic');
  await page.locator('summary', { hasText: t.title }).click();
  await page.getByLabel(t.sheet.neighbour).fill('barn');
  await page.getByLabel(t.sheet.address).fill(address);
  await revoke(key.slice(0, -3));
  await page.getByText('not as on the recovery sheet').first().waitFor();
  for (const size of process.env.CLOUDY_SHOTS ? ['desk', 'phone'] : []) {
    await page.setViewportSize(SIZES[size]);
    await page.evaluate(() => scrollTo(0, 0));
    await page.screenshot({
      path: `${process.env.CLOUDY_SHOTS}/revoke-${size}.png`,
      fullPage: true,
    });
  }
  assert.ok((await overflow(page)) <= 0);
  assert.deepEqual(await audit(page), []);
  await revoke(key.toLowerCase());
  await page.getByText(t.revoked).waitFor();
} finally {
  await browser.close();
}
