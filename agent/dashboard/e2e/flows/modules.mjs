// Modules: turned on by their forms, stopped and started; the proxy as an example.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { button, card, field, goTo, row, sure } from '../browser.mjs';
import { run, until } from '../community.mjs';
import { openSettings, settings, titled, turnOn } from '../forms.mjs';
import { closed, LDAP, looked, open, PEOPLE, stage } from '../stage.mjs';
import { words } from '../words.mjs';

/** What a module tells of is not there while it starts. */
const RESTARTS = /409|503/;

describe('a module', () => {
  it('is turned on and off by one button, and restarted', async () => {
    const t = words('es');
    const page = await open({ at: 'modules', locale: 'es' });
    await page
      .locator('.tile', { hasText: 'squid' })
      .or(page.locator('.tile', { hasText: 'proxy' }))
      .first()
      .waitFor();
    await turnOn(page, 'squid', t);
    await card(page, t.modules.status).getByText(t.common.ok, { exact: true }).waitFor();
    await goTo(page, 'settings');
    await row(page, 'services.squid.enabled').getByText(t.settings.byDashboard).waitFor();
    await goTo(page, 'modules/squid');
    await page.locator('summary', { hasText: t.modules.figures }).click();
    const { title } = await stage.attic.get('/v1/modules/squid');
    const loses = t.modules.turnOffLoses(title.es);
    await sure(page, button(page, t.modules.turnOff), t.modules.turnOff, loses);
    await button(page, t.modules.turnOn).click();
    await button(page, t.modules.restart).click();
    await card(page, t.modules.status).getByText(t.common.ok, { exact: true }).waitFor();
    await page.locator('summary', { hasText: t.modules.log }).click();
    await page.locator('.fold pre').waitFor();
    await closed(page, RESTARTS);
  });

  it('that will not have its settings says why, and stays as it was', async () => {
    const t = words('en');
    const page = await open({ at: 'modules/squid', locale: 'en' });
    await openSettings(page, t);
    const title = titled((await settings('squid')).name_servers);
    await page.locator('summary', { hasText: t.modules.advanced }).click();
    await field(page, title).fill('not an address');
    await page.locator('summary', { hasText: t.modules.changes(1) }).click();
    await page.getByText('+ name_servers: ["not an address"]').waitFor();
    await button(page, t.modules.save).click();
    await page.getByRole('alert').getByText('name_servers').waitFor();
    await field(page, title).fill('');
    const config = await stage.attic.get('/v1/modules/squid/config');
    assert.deepEqual(config.name_servers ?? [], []);
    await closed(page, /400|422|409|503/);
  });
});

describe('the watch', () => {
  it('shows who asks for it on the first page, and one press agrees', async () => {
    const { watch: t } = words('es');
    const page = await open({ at: 'modules/watch', locale: 'es', size: 'phone' });
    await turnOn(page, 'watch', words('es'));
    await stage.cellar.cloudy('module', 'enable', 'watch');
    await stage.cellar.cloudy('module', 'config', 'watch', 'watchers=attic', 'to=ana@example.org');
    await until('cellar asks', async () => /asks/.test(await stage.attic.cloudy('watch')));
    await goTo(page, '');
    await page.locator('li', { hasText: 'pide que su equipo' }).getByRole('link').click();
    await button(page, t.allow).waitFor();
    await looked(page, 'modules/watch', 'phone');
    await button(page, t.allow).click();
    await row(page, 'cellar').getByText(t.watched, { exact: true }).waitFor();
    await page.setViewportSize({ width: 1440, height: 900 });
    await looked(page, 'modules/watch', 'desk');
    await button(page, t.off).click();
    await row(page, 'cellar').getByText(t.refused).waitFor();
    await closed(page, RESTARTS);
    for (const node of [stage.attic, stage.cellar]) await node.cloudy('module', 'disable', 'watch');
  });
});

describe('the tally', () => {
  const amounts = (room, bytes, apps) => ({ room, bytes, apps });
  const none = amounts(0, 0, 0);
  const GIB = 2 ** 30;
  const nodes = [
    { node: 'attic', agreed: amounts(0, GIB / 5, 0), claimed: none, uptime: 0.972 },
    {
      node: 'cellar',
      agreed: amounts(12 * GIB, GIB, 1),
      claimed: amounts(0, 3 * GIB, 0),
      uptime: 1,
    },
    ...Array.from({ length: 30 }, (_, i) => ({ node: `mill-${i}`, agreed: none, claimed: none })),
  ];
  const lines = [
    {
      giver: 'cellar',
      taker: 'attic',
      kind: 'room',
      gave: 13 * GIB,
      got: 12 * GIB,
      agreed: 12 * GIB,
    },
    { giver: 'cellar', taker: 'roof', kind: 'bytes', gave: 3 * GIB, got: 0, agreed: 0 },
  ];

  it('shows totals, and what only one side says as that', async () => {
    const { tally: t } = words('ca');
    const page = await open({ at: 'modules/tally', locale: 'ca', size: 'phone' });
    await turnOn(page, 'tally', words('ca'));
    await row(card(page, t.totals), 'attic').waitFor();
    await card(page, t.lines).getByText(t.nothing).waitFor();
    // Figures take minutes to be signed and passed on; TallyIT waits for real ones.
    const totals = { ...(await stage.attic.get('/v1/modules/tally/totals')), nodes };
    await page.route(/tally\/totals(\?|$)/, (route) => route.fulfill({ json: totals }));
    await page.route(/tally\/totals\/cellar/, (route) => route.fulfill({ json: { lines } }));
    await page.reload();
    await page.getByText(t.more('7')).waitFor();
    await page.getByLabel(t.find).fill('A');
    await row(card(page, t.totals), 'cellar').getByText(t.claimed('3 GiB')).waitFor();
    await card(page, t.lines).getByRole('combobox').selectOption('cellar');
    await row(card(page, t.lines), 'roof').getByText(t.onlyGiver).waitFor();
    await looked(page, 'modules/tally', 'phone');
    await page.setViewportSize({ width: 1440, height: 900 });
    await looked(page, 'modules/tally', 'desk');
    await closed(page, RESTARTS);
    await stage.attic.cloudy('module', 'disable', 'tally');
  });
});

describe('the proxy', { skip: LDAP ? false : 'needs a directory' }, () => {
  const fetched = async (login) => {
    const { stdout } = await run('curl', [
      ...['-s', '-o', '/dev/null', '-w', '%{http_code}', '-U', login],
      ...['-x', `http://127.0.0.1:${stage.proxy}`, stage.page],
    ]);
    return stdout;
  };

  it('tells what went through it, what it kept, and who used it', async () => {
    const t = words('ca').squid;
    const login = `${PEOPLE.operator}:${PEOPLE.password}`;
    await until('it lets somebody through', async () => (await fetched(login)) === '200');
    for (let i = 0; i < 2; i++) assert.equal(await fetched(login), '200');
    assert.equal(await fetched(`${PEOPLE.operator}:wrong`), '407');
    const page = await open({ at: 'modules/squid', locale: 'ca' });
    const traffic = card(page, t.traffic);
    const hits = () => traffic.locator('dd').nth(1).textContent();
    await until('it has counted', async () => /[1-9]/.test(await hits()));
    const before = await traffic.locator('dd').first().textContent();
    await fetched(login);
    await until(
      'the page counts',
      async () => (await traffic.locator('dd').first().textContent()) !== before,
    );
    await button(traffic, '↻').click();
    await traffic.getByRole('meter', { name: t.hits }).waitFor();
    await row(card(page, t.people), PEOPLE.operator).waitFor();
    await card(page, t.sites).getByRole('row').nth(1).waitFor();
    const trial = card(page, t.try);
    await trial.getByLabel(t.url).fill(stage.page);
    await button(trial, t.try).click();
    await trial
      .getByRole('status')
      .getByText(/^[2-5]\d\d /)
      .waitFor();
    await trial.getByLabel(t.url).fill(stage.page.replace('http', 'https'));
    await button(trial, t.try).click();
    await trial.getByText(t.refused('destinations.connect_ports')).waitFor();
    const json = { status: 403, what: '', millis: 1, blocklist: '/etc/ads' };
    await page.route(/squid\/trial$/, (route) => route.fulfill({ json }));
    await button(trial, t.try).click();
    await trial.getByText(t.blocked('/etc/ads')).waitFor();
    await closed(page, RESTARTS);
  });
});
