// Users, tokens and what was changed.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { button, card, goTo, holdRequests, person, row, signIn, sure } from '../browser.mjs';
import { closed, looked, PEOPLE, open, openSignedOut, stage } from '../stage.mjs';
import { words } from '../words.mjs';

const FIRST = 'a long enough password 2';
const SECOND = 'a long enough password 3';

describe('users of this node', () => {
  it('are added, get another password, are locked out and let in, and removed', async () => {
    const t = words('es').people;
    const page = await open({ at: 'people/users', locale: 'es', size: 'phone' });
    const form = card(page, t.add);
    await form.getByLabel(words('es').common.name).fill('joana');
    await form.getByLabel(t.role).selectOption('operator');
    await form.getByLabel(t.password).fill(FIRST);
    await button(form, t.add).click();
    const user = await person(page, 'joana');
    await user.getByText(t.roles.operator).waitFor();
    await button(user, t.change).click();
    await user.getByLabel(t.newPassword).fill(SECOND);
    await button(user, words('es').common.cancel).click();
    await button(user, t.change).click();
    await user.getByLabel(t.newPassword).fill(SECOND);
    await button(user, words('es').common.save).click();
    await page.getByRole('status').getByText(t.changed).waitFor();
    await button(user, t.lock).click();
    await user.getByText(t.locked).waitFor();

    const theirs = await openSignedOut({ locale: 'es' });
    await theirs.getByLabel(words('es').app.login, { exact: true }).fill('joana');
    await theirs.getByLabel(words('es').app.password, { exact: true }).fill(SECOND);
    await button(theirs, words('es').app.signIn).click();
    await theirs.getByRole('alert').getByText('no son correctos').waitFor();
    await theirs.getByLabel(words('es').common.showTyped).check();
    await theirs.locator('input[name=password][type=text]').waitFor();
    await button(user, t.unlock).click();
    await user.getByText(t.locked, { exact: true }).waitFor({ state: 'detached' });
    await signIn(theirs, 'Joàna', SECOND);
    await sure(page, button(user, t.remove), t.remove, t.removeLoses('joana'));
    await user.waitFor({ state: 'detached' });
    await button(theirs, words('es').app.signIn).waitFor();
    await closed(theirs, /401|403/);
    await closed(page);
  });

  it('are signed in by a link, once', async () => {
    const { url } = await stage.attic.call('POST', '/v1/login-links', { login: 'admin' });
    const follow = async (locale) => {
      const page = await openSignedOut({ locale, size: 'phone' });
      await page.goto(stage.attic.url + new URL(url).hash);
      return page;
    };
    const first = await follow('en');
    await first.waitForSelector('#menu', { state: 'attached' });
    assert.ok(!first.url().includes('link'));
    await closed(first);

    const second = await follow('ca');
    await second.getByRole('alert').getByText('Aquest enllaç ja s’ha usat').waitFor();
    await looked(second, 'used-link', 'phone');
    await closed(second, /401/);
  });

  it('keep a name and an address, and an admin recovers a forgotten password', async () => {
    const t = words('ca');
    await stage.attic.call('POST', '/v1/users', { name: 'roser', role: 'admin', password: FIRST });
    const { code } = await stage.attic.call('POST', '/v1/recovery-code', { login: 'roser' });
    const page = await openSignedOut({ locale: 'ca', size: 'phone' });
    await button(page, t.app.haveCode).click();
    await page.getByLabel(t.app.recoveryCode).fill('wrong');
    await page.fill('[name=login]', 'roser');
    await page.fill('[name=password]', SECOND);
    await button(page, t.app.signIn).click();
    await page.getByRole('alert').getByText('Aquest no és el codi').waitFor();
    await looked(page, 'forgotten', 'phone');
    await page.getByLabel(t.app.recoveryCode).fill(code);
    await button(page, t.app.signIn).click();

    const next = card(page, t.forgotten.title);
    await button(next, t.forgotten.create).click();
    await next.getByLabel(t.people.current).fill(SECOND);
    await button(next, t.forgotten.create).click();
    await next.getByText(t.forgotten.keep).waitFor();
    await page.getByLabel(t.profile.display).fill('Roser Martí');
    await page.getByLabel(t.profile.mail).fill('roser@example.org');
    await button(card(page, t.profile.title), t.common.save).click();
    await page.getByRole('status').getByText(t.profile.saved).waitFor();
    await looked(page, 'recovered', 'phone');
    assert.equal((await stage.attic.call('GET', '/v1/users/roser/profile')).display, 'Roser Martí');
    await closed(page, /401/);
    await stage.attic.call('DELETE', '/v1/users/roser');
  });

  it('with too short a password are refused, with the reason', async () => {
    const t = words('en').people;
    const page = await open({ at: 'people/users' });
    const form = card(page, t.add);
    await form.getByLabel(words('en').common.name).fill('short');
    await form.getByLabel(t.password).fill('short');
    await button(form, t.add).click();
    const notice = form.getByRole('alert').filter({ hasText: 'characters' });
    await notice.waitFor();
    await goTo(page, 'network');
    await notice.waitFor({ state: 'detached' });
    await closed(page, /400|422/);
  });
});

describe('people who are invited', () => {
  it('choose a name and a password themselves, and another one when they forgot it', async () => {
    const { app, people: t } = words('ca');
    const page = await open({ at: 'people/users', locale: 'ca' });
    await button(card(page, t.invite), t.invite).click();
    const codeIn = (place) => place.locator('code.invitation').textContent();
    const code = await codeIn(card(page, t.invite));

    const accept = async (place, password, name) => {
      const theirs = await openSignedOut({ locale: 'ca', size: 'phone' });
      await theirs.evaluate((hash) => void (location.hash = hash), `#/welcome/${place}`);
      if (name) await theirs.getByLabel(app.login, { exact: true }).fill(name);
      await theirs.getByLabel(app.chosen).fill(password);
      await button(theirs, app.signIn).click();
      await theirs.locator('#menu').waitFor({ state: 'attached' });
      return theirs;
    };
    const first = await accept(code, FIRST, 'Neus');
    await first.getByText(t.noApps).waitFor();

    await page.reload();
    const user = await person(page, 'Neus');
    await button(user, t.forgotten).click();
    const again = await accept(`${await codeIn(user)}/neus`, SECOND);
    await first.getByRole('link', { name: t.me }).click();
    await button(first, app.signIn).waitFor();
    await closed(first, /401/);
    await goTo(again, 'people/me');
    await again.getByText(t.roles.guest).waitFor();
    await looked(again, 'guest-account', 'phone');
    await closed(again);

    await button(user, t.changeRole).click();
    await user.getByLabel(t.role).selectOption('operator');
    await user.getByLabel(t.tenant).check();
    await button(user, words('ca').common.save).click();
    await button(user, t.changeRole).waitFor();
    await user.getByText(t.tenant).waitFor();
    await user.getByText(t.roles.operator).waitFor();
    await closed(page);
  });

  it('are told where to use their code only once that is known', async () => {
    const t = words('en').people;
    const page = await open({ at: 'people/users' });
    const answer = await holdRequests(page, '**/v1/modules');
    const invitation = card(page, t.invite);
    await button(invitation, t.invite).click();
    await button(invitation, t.withdraw).waitFor();
    const where = invitation.getByText(t.goodOnce('|').split('|')[0]);
    const byPhone = invitation.getByText(t.byPhone);
    assert.equal(await where.or(byPhone).count(), 0);
    answer();
    await where.waitFor();
    await byPhone.waitFor();
    await button(invitation, t.withdraw).click();
    await where.waitFor({ state: 'detached' });
    await closed(page);
  });
});

describe(
  'people of the directory',
  { skip: process.env.CLOUDY_LDAP ? false : 'needs slapd' },
  () => {
    it('are shut out by one button', async () => {
      const { app, people: t } = words('en');
      const theirs = await openSignedOut({ locale: 'en' });
      await signIn(theirs, PEOPLE.viewer, PEOPLE.password);
      const page = await open({ at: 'people/users' });
      const user = row(page, PEOPLE.viewer).filter({ hasText: t.meansOf.ldap });
      await user.locator('summary').click();
      await button(user, t.lock).click();
      await button(theirs, app.signIn).waitFor();
      await looked(page, 'people/users-locked', 'desk');
      await page.setViewportSize({ width: 390, height: 844 });
      await looked(page, 'people/users-locked', 'phone');
      await button(user, t.unlock).click();
      await user.getByText(t.locked).waitFor({ state: 'detached' });
      await closed(theirs, /401/);
      await closed(page);
    });
  },
);

describe('one’s own password', () => {
  it('is changed by a viewer, who stays signed in here and nowhere else', async () => {
    await stage.attic.call('POST', '/v1/users', { name: 'nil', role: 'viewer', password: FIRST });
    const t = words('en').people;
    const other = await openSignedOut({ locale: 'en' });
    await signIn(other, 'nil', FIRST);
    const page = await openSignedOut({ locale: 'en', size: 'phone' });
    await signIn(page, 'nil', FIRST);
    await goTo(page, 'people/me');
    const form = card(page, t.change);
    await form.getByLabel(t.current).fill(SECOND);
    await form.getByLabel(t.newPassword).fill(SECOND);
    await button(form, t.change).click();
    await form.getByRole('alert').waitFor();
    await form.getByLabel(t.current).fill(FIRST);
    await button(form, t.change).click();
    await page.getByText(t.changed).waitFor();
    await goTo(page, 'services');
    await page.getByText('Page of the roof').waitFor();
    // The menu that goTo waits for may be gone before the page is there.
    await other.evaluate(() => void (location.hash = '#/network'));
    await button(other, words('en').app.signIn).waitFor();
    await closed(other, /401/);
    await closed(page, /401/);
  });
});

describe('tokens', () => {
  it('are made, shown once, and ended', async () => {
    const t = words('ca').people;
    const page = await open({ at: 'people/me', locale: 'ca' });
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByLabel(t.tokenName).fill('backup');
    await card(page, t.tokens).getByLabel(t.role).selectOption('viewer');
    await page.getByLabel(t.days).fill('7');
    await button(page, t.make).click();
    await page.getByText(t.made).waitFor();
    const token = await page.locator('[role=status] code').textContent();
    await button(card(page, t.tokens), words('ca').common.copy).click();
    await page.getByText(words('ca').common.copied).waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), token);
    const headers = { Authorization: `Bearer ${token}` };
    const status = async () => (await fetch(`${stage.attic.url}/v1/whoami`, { headers })).status;
    assert.equal(await status(), 200);
    await sure(page, button(row(page, 'backup'), t.revoke), t.revoke, t.revokeLoses('backup'));
    await page.getByText(t.tokensNone).waitFor();
    assert.equal(await status(), 401);
    await closed(page);
  });
});

describe('what people changed', () => {
  it('is told with who, and how it ended', async () => {
    const t = words('en').activity;
    const page = await open({ at: 'people/audit' });
    await row(page, t.deeds['user.remove'].replace('#', 'joana')).waitFor();
    await page.getByLabel(t.outcome, { exact: true }).selectOption('failed');
    await row(page, t.deeds['user.add'].replace('#', 'short'))
      .getByText(words('en').common.outcomes.failed)
      .first()
      .waitFor();
    await row(page, 'joana').first().waitFor({ state: 'detached' });
    assert.match(page.url(), /outcome=failed/);
    await page.reload();
    await row(page, 'short').first().waitFor();
    assert.equal(await row(page, 'joana').count(), 0, 'the address keeps the filters');
    await closed(page);
  });
});
