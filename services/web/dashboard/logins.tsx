/** The people of an access rule, as form fields called `logins`. */
import { useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { useMay } from 'cloudy/session';
import type { Account } from 'cloudy/types';
import { Field } from 'cloudy/ui';
import { access } from './access.lang';

/** A directory may have thousands of people; the rest are typed. */
const OFFERED = 50;

const isNamed = (account: Account, login: string) =>
  login === account.name || login.endsWith(`+id.${account.id}`);

export function Logins({ listed }: { listed: string[] }) {
  const t = access();
  const admin = useMay('admin');
  const live = useLive<{ accounts: Account[] }>(admin ? '/v1/accounts' : undefined);
  const accounts = live.value?.accounts.filter((one) => !one.removed);
  const others = (accounts ?? [])
    .filter((one) => !one.excluded && !listed.some((login) => isNamed(one, login)))
    .sort((a, b) => Number(a.ldap) - Number(b.ldap))
    .slice(0, OFFERED)
    .map((one) => one.name);
  const label = (login: string) => {
    const account = accounts?.find((one) => isNamed(one, login));
    const name = plain(account?.name ?? login.replace(/\+id\.[0-9a-f]{24}$/, ''));
    return accounts && !account ? `${name} (${t.noAccount})` : name;
  };
  return (
    <fieldset disabled={!admin}>
      <legend>{t.accounts}</legend>
      {[...new Set([...listed, ...others])].map((login) => (
        <div key={login}>
          <label class="tick">
            <input
              type="checkbox"
              name="logins"
              value={login}
              defaultChecked={listed.includes(login)}
            />
            {label(login)}
          </label>
        </div>
      ))}
      <details>
        <summary>{t.notListed}</summary>
        <Field label={t.logins} hint={t.loginsHint}>
          <textarea name="logins" rows={2} autocapitalize="none" />
        </Field>
      </details>
    </fieldset>
  );
}
