// The community at a glance, its map, and one node of it.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { button, card, goTo, row, sure, visit } from '../browser.mjs';
import { until } from '../community.mjs';
import { oldNode } from '../parts.mjs';
import { closed, looked, open, stage } from '../stage.mjs';
import { words } from '../words.mjs';

describe('home', () => {
  it('tells what needs somebody, what is near, and what happened', async () => {
    await stage.attic.announce('Page of nobody', 9011, {
      check: { kind: 'tcp', interval: '1s', timeout: '1s', down: 1 },
    });
    const t = words('es').overview;
    const page = await open({ locale: 'es', size: 'phone' });
    const needs = card(page, t.needs);
    await needs.getByText('Page of nobody').waitFor();
    await needs
      .getByRole('link', { name: words('es').common.details })
      .first()
      .waitFor();
    const near = card(page, t.nearby).getByRole('link', { name: 'Page of the roof' });
    assert.equal(await near.getAttribute('href'), stage.page);
    await card(page, t.recent).getByText(t.events['service-announce']('Page of nobody')).waitFor();
    await stage.attic.call('DELETE', '/v1/announcements/website-page-of-nobody');
    await needs.getByText('Page of nobody').waitFor({ state: 'detached' });
    await card(page, t.recent).getByText(t.events['service-withdraw']('Page of nobody')).waitFor();
    for (let i = 0; i < 3; i++) await stage.attic.cloudy('event', 'again');
    await row(card(page, t.recent), t.events.user('again')).getByText(t.times(3)).waitFor();
    await card(page, t.nearby).getByRole('link', { name: t.allServices }).click();
    await page.getByRole('heading', { level: 1, name: words('es').services.title }).waitFor();
    await closed(page);
  });
});

describe('the network', () => {
  it('leads from its map and its list to a node, and from there to what it offers', async () => {
    const t = words('ca').network;
    const page = await open({ at: 'network', locale: 'ca' });
    const map = page.getByRole('group', { name: t.map });
    await map.getByRole('link', { name: /^roof/ }).locator('circle').click();
    await page.getByRole('heading', { level: 1, name: 'roof' }).waitFor();
    await card(page, t.history).getByRole('listitem').first().waitFor();
    await page.locator('summary', { hasText: t.tags }).click();
    await page.locator('.fold').getByText('cloudy', { exact: true }).waitFor();
    await card(page, t.services).getByRole('link', { name: 'Page of the roof' }).click();
    await page.getByRole('heading', { level: 1, name: 'Page of the roof' }).waitFor();
    await goTo(page, 'network/roof');
    await page.getByRole('link', { name: t.back }).click();
    const members = card(page, t.members);
    await members.getByLabel(t.search).fill('CEL');
    await members.getByText(t.shown(1)).waitFor();
    await members.getByRole('combobox').selectOption('failed');
    await members.getByText(t.shown(0)).waitFor();
    await members.getByRole('combobox').selectOption('alive');
    const { version } = await stage.cellar.get('/v1/agent');
    await row(members, 'cellar').getByText(`Cloudy ${version}`).waitFor();
    await members.getByRole('link', { name: 'cellar' }).click();
    await page.getByRole('heading', { level: 1, name: 'cellar' }).waitFor();
    await closed(page);
  });

  it('lets a new node in by a code that an admin makes, and takes back', async () => {
    const t = words('en').network;
    const page = await open({ at: 'network', locale: 'en' });
    const invite = card(page, t.invite);
    await button(invite, t.inviteOne).click();
    await invite.getByText(/^\S+:\d+\/[0-9a-z]{6}-/).waitFor();
    const listed = await stage.attic.call('GET', '/v1/invitations');
    assert.equal(listed.invitations.length, 1);
    await button(invite, t.withdraw).click();
    await button(invite, t.withdraw).waitFor({ state: 'detached' });
    assert.deepEqual((await stage.attic.call('GET', '/v1/invitations')).invitations, []);
    await closed(page);
  });

  it('puts up a notice that a neighbour sees at once, and takes it down', async () => {
    const text = 'Saturday at 10 the mast is off for two hours';
    const theirs = await visit(stage.browser, stage.cellar, { size: 'phone', locale: 'ca' });
    const page = await open({ at: 'network', locale: 'en' });
    const form = card(page, 'A notice to everybody');
    await form.getByLabel('Notice').fill(text);
    await looked(page, 'network', 'notice');
    await page.keyboard.press('Enter');
    await form.getByText(text).waitFor();
    await theirs.getByText(text).waitFor();
    await looked(theirs, 'overview', 'notice');
    await button(form, 'Take down').click();
    await theirs.getByText(text).waitFor({ state: 'detached' });
    await closed(page);
    await closed(theirs, /503|404/);
  });

  it('has a map of places for who tells theirs, and lists who does not', async () => {
    const t = words('en').network;
    const page = await open({ at: 'network', locale: 'en' });
    await button(page, t.byPlace).click();
    const map = page.getByRole('group', { name: t.ground });
    await map.getByRole('link').nth(1).waitFor();
    const spot = async (name) => {
      const circle = map.getByRole('link', { name }).locator('circle');
      return {
        x: Number(await circle.getAttribute('cx')),
        y: Number(await circle.getAttribute('cy')),
      };
    };
    assert.equal(await map.getByRole('link').count(), 2);
    const [attic, roof] = [await spot('attic'), await spot('roof')];
    assert.ok(roof.x > attic.x && roof.y < attic.y, 'the roof is in the north-east');
    const nowhere = page.getByText(t.nowhere(1));
    await nowhere.filter({ hasText: 'cellar' }).waitFor();
    await button(page, t.byTrips).click();
    await page.getByRole('group', { name: t.map }).waitFor();
    await closed(page);
  });

  it('sees a node fail, and declares it as left', async () => {
    const old = await oldNode('shed', stage.attic.gossip);
    await until('it is a member', async () =>
      (await stage.attic.get('/v1/members')).members.some((one) => one.name === 'shed'),
    );
    const t = words('en').network;
    const page = await open({ at: 'network/shed', locale: 'en', size: 'phone' });
    const state = card(page, words('en').common.state);
    await state.getByText(words('en').common.alive).waitFor();
    await old.stop();
    await state.getByText(words('en').common.failed).waitFor();
    await row(
      card(page, t.history),
      words('en').overview.events['member-failed']('shed'),
    ).waitFor();
    await sure(page, button(page, t.forget), t.forget, t.forgetLoses('shed'));
    await page.getByRole('heading', { level: 1, name: t.title }).waitFor();
    await row(page, 'shed').getByText(words('en').common.left).waitFor();
    await goTo(page, 'network/nobody');
    await page.getByText(t.unknownNode('nobody')).waitFor();
    await closed(page);
  });
});
