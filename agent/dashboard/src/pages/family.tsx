/** The guide's step for the people who use the apps. */
import { useState } from 'preact/hooks';
import { useLive } from '../live';
import { plain } from '../plain';
import { useOpens, useOwnUrl, usePoll } from '../probe';
import type { Step } from '../rooms';
import { usePerson } from '../session';
import type { Account, Module, UserInvited } from '../types';
import { Button } from '../ui';
import { invite, Invited } from './inviteuser';
import { useInstalled } from './myapps';
import { start } from './start.lang';

export function useFamily(modules: Module[]): Step {
  const t = start();
  const live = useLive<{ accounts: Account[] }>('/v1/accounts');
  const { login } = usePerson();
  const others =
    live.value?.accounts.filter((one) => !one.removed && ![login, 'admin'].includes(one.name)) ??
    [];
  const done = others.some((one) => one.opened_app);
  const [invited, setInvited] = useState<UserInvited>();
  const own = useOwnUrl(modules.some((one) => one.id === 'web' && one.phase === 'running'));
  const byName = useLive<{ trusted: boolean }>(own && '/v1/modules/web/config').value?.trusted;
  // That page has their phone install the certificate first, so it shows no warning.
  const page =
    useOpens(own) && byName && !new URL(own!).port
      ? `http://${new URL(own!).host}/.cloudy/visit`
      : undefined;
  usePoll(!done && (invited ?? others.length), live.reload);
  const separate = useInstalled().value?.installed.filter((one) => one.own_account) ?? [];
  return {
    order: 40,
    title: t.family,
    done,
    body: (
      <>
        <p>{t.familyHow}</p>
        {separate.length > 0 && (
          <p>
            {t.separate} {separate.map((one) => plain(one.title)).join(', ')}.
          </p>
        )}
        {!done && others.length > 0 && <p>{t.notOpened}</p>}
        {invited && <Invited invited={invited} page={page} />}
        <Button onClick={async () => setInvited(await invite({ role: 'guest' }))}>
          {t.invite}
        </Button>
      </>
    ),
  };
}
