// Box care from a phone, on a real box of the install test: box.mjs ADDRESS FORMER PASSWORD DISK
import { button, goTo, launch, SIZES, visit } from './browser.mjs';
import { until } from './community.mjs';
import { words } from './words.mjs';

const [address, former, password, disk] = process.argv.slice(2);
const t = words('ca');
const browser = await launch(['--ignore-certificate-errors', '--no-proxy-server']);
const open = (host) =>
  visit(browser, { url: `https://${host}:7000`, password }, { size: 'phone', locale: 'ca' });

async function look(page, name) {
  for (const size of process.env.CLOUDY_SHOTS ? ['desk', 'phone'] : []) {
    await page.setViewportSize(SIZES[size]);
    await page.screenshot({
      path: `${process.env.CLOUDY_SHOTS}/${name}-${size}.png`,
      fullPage: true,
    });
  }
  if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
    throw new Error(`${name} is wider than the phone`);
}

try {
  const page = await open(address);
  await goTo(page, 'modules/squid');
  await page.getByText(t.needs.missing('squid')).waitFor();
  await look(page, 'turn-on');
  await goTo(page, 'modules/relay');
  await page.getByText(t.needs.missing('haproxy')).waitFor();
  await button(page, t.needs.installAndTurnOn).click();
  await page.getByText(t.common.ok, { exact: true }).first().waitFor();

  await goTo(page, 'doctor');
  await page
    .locator('li', { hasText: former })
    .getByRole('link', { name: t.app.pages.care })
    .click();
  await page.getByText(t.box.changed(former)).waitFor();
  await look(page, 'box');
  await button(page.locator('li', { hasText: disk }), t.box.erase).click();
  await button(
    page
      .getByRole('dialog')
      .filter({ hasText: disk })
      .filter({ hasText: /holidays.*Beach/ }),
    t.box.erase,
  ).click();
  await page
    .locator('li', { hasText: disk })
    .getByText(/cloudy-[0-9a-f]{4}/)
    .waitFor();

  await button(page, t.box.fix).click();
  const link = await page.getByRole('link', { name: former }).getAttribute('href');
  await until('the box has moved', () =>
    page.request.get(link, { ignoreHTTPSErrors: true, timeout: 3000 }).catch(() => false),
  );
  const moved = await open(former);
  await goTo(moved, 'box');
  await button(moved, t.box.keep).click();
  await button(moved, t.box.release).waitFor();
} finally {
  await browser.close();
}
