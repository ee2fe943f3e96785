/** For admins: one row a person, local or from LDAP, with the apps that they can open. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { common } from '../common.lang';
import { ofModule, useLive } from '../live';
import { plain } from '../plain';
import { ROLES } from '../session';
import type { AccessList, Account, ListedSite, PersonAccess } from '../types';
import { Await, Button, Card, Field, Search, State } from '../ui';
import { PasswordField } from '../ui/password';
import { Picture } from '../ui/tile';
import { AccountActions, FamilyChoice, NamesakeChoice } from './accountactions';
import { FactorRules } from './factors';
import { InviteUser } from './inviteuser';
import { people } from './people.lang';

/** A directory may have thousands of people. */
const SHOWN = 100;
const TYPING_MILLIS = 200;

type Reload = () => Promise<void>;

export function Users() {
  const t = people();
  const [typed, setTyped] = useState<string>();
  const [wanted, setWanted] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setWanted(typed?.trim() ?? ''), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [typed]);
  const live = useLive<AccessList>(
    `/v1/access-list?limit=${SHOWN}${wanted && path`&q=${wanted}`}`,
    ofModule('web'),
  );
  return (
    <div class="grid">
      <Card title={t.users} wide>
        {(typed !== undefined || (live.value?.total ?? 0) > SHOWN) && (
          <Search label={t.find(SHOWN)} words={typed ?? ''} change={setTyped} />
        )}
        <Await live={live}>{(list) => <Rows list={list} reload={live.reload} />}</Await>
      </Card>
      {live.value?.ldap && <AdmitMember reload={live.reload} />}
      <InviteUser roles={ROLES} />
      <AddUser reload={live.reload} />
      <FactorRules />
    </div>
  );
}

function Rows({ list, reload }: { list: AccessList; reload: Reload }) {
  const t = people();
  const sites = [...list.sites].sort((a, b) => a.title.localeCompare(b.title));
  const open = sites.filter((site) => site.everybody);
  return (
    <>
      <p class="dim">{list.total > 0 ? t.usersLead : t.nobodyFound}</p>
      {list.people.some((one) => one.account.unconfirmed) && <p class="waits">{t.confirmHow}</p>}
      <ul class="people">
        {list.people.map((one) => (
          <Row
            key={one.account.name}
            person={one}
            sites={sites.filter((site) => one.sites.includes(site.id))}
            reload={reload}
          />
        ))}
      </ul>
      {open.length > 0 && (
        <p class="sites">
          <span class="dim">{t.forEverybody}</span>
          <Sites sites={open} />
        </p>
      )}
    </>
  );
}

function Row({
  person,
  sites,
  reload,
}: {
  person: PersonAccess;
  sites: ListedSite[];
  reload: Reload;
}) {
  const t = people();
  const { account, display } = person;
  const [open, setOpen] = useState(false);
  const login = account.logs_in_as;
  const name = display || account.name;
  const shutOut = (['locked', 'waiting', 'excluded'] as const).find((state) => account[state]);
  const about = [
    kindOf(account),
    account.tenant && account.role !== 'tenant' && t.tenant,
    account.ldap && t.meansOf['ldap'],
    // Namesakes differ only in the name that rules know them by.
    name !== account.name && plain(account.name),
    login !== account.name && t.signsInAs(plain(login)),
  ];
  return (
    <li>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          <span class="who">
            <strong>{plain(name)}</strong>
            <small>{about.filter(Boolean).join(' · ')}</small>
          </span>
          <span class="sites">
            {shutOut ? (
              <State state="failed" word={t[shutOut]} />
            ) : sites.length > 0 ? (
              <Sites sites={sites} />
            ) : (
              <span class="dim">{t.noPrivateApps}</span>
            )}
          </span>
        </summary>
        {open && (
          <div class="actions">
            {person.groups_unknown && <p class="dim">{t.groupsUnknown}</p>}
            {account.role === 'guest' && !account.unconfirmed && (
              <FamilyChoice user={account} reload={reload} />
            )}
            <AccountActions user={account} reload={reload} />
          </div>
        )}
      </details>
      {account.unconfirmed && <FamilyChoice user={account} reload={reload} />}
      {account.waiting && <NamesakeChoice user={account} reload={reload} />}
    </li>
  );
}

function kindOf({ role, friend, unconfirmed, no_role }: Account): string {
  const t = people();
  if (no_role) return t.noRole;
  if (role !== 'guest') return t.roles[role];
  return unconfirmed ? t.unconfirmed : friend ? t.friend : t.family;
}

function Sites({ sites }: { sites: ListedSite[] }) {
  return (
    <>
      {sites.map(({ id, title, stack, icon }) => (
        <span class="site" key={id}>
          <Picture name={stack ?? id} title={title} src={icon} size="s" />
          {plain(title)}
        </span>
      ))}
    </>
  );
}

function AdmitMember({ reload }: { reload: Reload }) {
  const t = people();
  const name = useRef<HTMLInputElement>(null);
  const admit = (friend: boolean) => async () => {
    if (!name.current!.reportValidity()) return;
    await call('PUT', path`/v1/users/${name.current!.value.trim()}/friend`, { friend });
    name.current!.value = '';
    await reload();
  };
  return (
    <Card title={t.admit}>
      <Field label={t.login} hint={t.admitLead}>
        <input ref={name} required autocomplete="off" autocapitalize="none" />
      </Field>
      <div class="row">
        <Button kind="primary" onClick={admit(false)}>
          {t.family}
        </Button>
        <Button onClick={admit(true)}>{t.friend}</Button>
      </div>
    </Card>
  );
}

function AddUser({ reload }: { reload: Reload }) {
  const t = people();
  const form = useRef<HTMLFormElement>(null);
  const add = async () => {
    if (!form.current!.reportValidity()) return;
    const data = new FormData(form.current!);
    await call('POST', '/v1/users', Object.fromEntries(data));
    form.current?.reset();
    await reload();
  };
  return (
    <Card title={t.add}>
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        <Field label={common().name}>
          <input name="name" required autocomplete="off" autocapitalize="none" />
        </Field>
        <Field label={t.role}>
          <select name="role">
            {ROLES.map((one) => (
              <option value={one}>{t.roles[one]}</option>
            ))}
          </select>
        </Field>
        <PasswordField label={t.password} autocomplete="new-password" />
        <Button kind="primary" type="submit" onClick={add}>
          {t.add}
        </Button>
      </form>
    </Card>
  );
}
