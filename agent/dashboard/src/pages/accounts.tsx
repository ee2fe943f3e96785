/** For admins: all accounts, local and from LDAP, and what can be done to each. */
import { useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { common } from '../common.lang';
import { useLive } from '../live';
import { plain } from '../plain';
import { said } from '../said';
import { ROLES } from '../session';
import type { Account, UserInvited, UserRemoved } from '../types';
import { ask, Await, Button, Card, Field, State, Table, toast } from '../ui';
import { PasswordField } from '../ui/password';
import { FactorRules } from './factors';
import { invite, Invited, InviteUser } from './inviteuser';
import { people } from './people.lang';
import { ProfileForm } from './profile';
import { profile } from './profile.lang';

/** A directory may have thousands of people. */
const SHOWN = 100;

export function Users() {
  const t = people();
  const live = useLive<{ accounts: Account[] }>('/v1/accounts');
  const [wanted, setWanted] = useState('');
  const matches = (one: Account) =>
    !one.removed && `${one.name} ${one.logs_in_as}`.includes(wanted.trim().toLowerCase());
  const form = useRef<HTMLFormElement>(null);
  const add = async () => {
    if (!form.current!.reportValidity()) return;
    const data = new FormData(form.current!);
    await call('POST', '/v1/users', Object.fromEntries(data));
    form.current?.reset();
    await live.reload();
  };
  return (
    <div class="grid">
      <Card title={t.users} wide>
        <p class="dim">{t.usersLead}</p>
        {(live.value?.accounts.length ?? 0) > SHOWN && (
          <Field label={t.find(SHOWN)}>
            <input type="search" onInput={(event) => setWanted(event.currentTarget.value)} />
          </Field>
        )}
        <Await live={live}>
          {({ accounts }) => (
            <Table
              caption={t.users}
              rows={accounts.filter(matches).slice(0, SHOWN)}
              id={(user) => user.name}
              columns={[
                { title: common().name, cell: (user) => <Name user={user} /> },
                {
                  title: t.role,
                  cell: (user) =>
                    t.roles[user.role] +
                    (user.friend ? ` · ${t.friend}` : '') +
                    (user.tenant && user.role !== 'tenant' ? ` · ${t.tenant}` : ''),
                },
                {
                  title: common().state,
                  cell: (user) => (
                    <State
                      state={user.locked || user.excluded ? 'failed' : 'ok'}
                      word={user.locked ? t.locked : user.excluded ? t.excluded : t.active}
                    />
                  ),
                },
                {
                  title: common().actions,
                  cell: (user) => <UserActions user={user} reload={live.reload} />,
                },
              ]}
            />
          )}
        </Await>
      </Card>
      <InviteUser roles={ROLES} />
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
      <FactorRules />
    </div>
  );
}

function Name({ user }: { user: Account }) {
  const t = people();
  return (
    <span>
      {plain(user.name)}
      {user.logs_in_as !== user.name && (
        <span class="dim"> · {t.signsInAs(plain(user.logs_in_as))}</span>
      )}
      {user.ldap && <span class="dim"> · {t.meansOf['ldap']}</span>}
    </span>
  );
}

function RoleForm({ user, close }: { user: Account; close: () => Promise<void> }) {
  const t = people();
  const [role, setRole] = useState<string>(user.role);
  const [tenant, setTenant] = useState(user.tenant);
  const [friend, setFriend] = useState(user.friend);
  const save = async () => {
    await call('PUT', path`/v1/users/${user.name}/role`, { role });
    if (role !== 'tenant' && tenant !== user.tenant)
      await call('PUT', path`/v1/users/${user.name}/tenant`, { tenant });
    if (role === 'guest' && (friend !== user.friend || role !== user.role))
      await call('PUT', path`/v1/users/${user.name}/friend`, { friend });
    await close();
  };
  return (
    <div class="row">
      <select
        aria-label={t.role}
        value={role}
        onChange={(event) => setRole(event.currentTarget.value)}
      >
        {ROLES.map((one) => (
          <option value={one}>{t.roles[one]}</option>
        ))}
      </select>
      {role === 'guest' && (
        <label class="tick">
          <input
            type="checkbox"
            checked={friend}
            onChange={(event) => setFriend(event.currentTarget.checked)}
          />
          {t.friend}
        </label>
      )}
      <label class="tick">
        <input
          type="checkbox"
          checked={tenant || role === 'tenant'}
          disabled={role === 'tenant'}
          onChange={(event) => setTenant(event.currentTarget.checked)}
        />
        {t.tenant}
      </label>
      <Button kind="primary" onClick={save}>
        {common().save}
      </Button>
      <Button onClick={close}>{common().cancel}</Button>
    </div>
  );
}

function UserActions({ user, reload }: { user: Account; reload: () => Promise<void> }) {
  const t = people();
  const [open, setOpen] = useState(false);
  const [choosing, setChoosing] = useState(false);
  const [naming, setNaming] = useState(false);
  const [invited, setInvited] = useState<UserInvited>();
  const password = useRef<HTMLInputElement>(null);
  const change = async () => {
    if (!password.current!.reportValidity()) return;
    await call('PUT', path`/v1/users/${user.name}/password`, { password: password.current!.value });
    setOpen(false);
    toast(t.changed);
  };
  const lock = async () => {
    await call('PUT', path`/v1/users/${user.name}/locked`, { locked: !user.locked });
    await reload();
  };
  const remove = async () => {
    if (await ask(t.remove, t.removeLoses(user.name), t.remove)) {
      const left = await call<UserRemoved>('DELETE', path`/v1/users/${user.name}`);
      if (left.hosting) toast(said(left.hosting, left.hosting_said), 'bad');
      await reload();
    }
  };
  const lockButton = <Button onClick={lock}>{user.locked ? t.unlock : t.lock}</Button>;
  const profileButton = <Button onClick={() => setNaming(true)}>{profile().title}</Button>;
  if (naming)
    return (
      <ProfileForm
        at={path`/v1/users/${user.name}/profile`}
        ldap={user.ldap}
        close={() => setNaming(false)}
      />
    );
  // The directory decides everything else about its people.
  if (user.ldap)
    return (
      <div class="row">
        {profileButton}
        {lockButton}
      </div>
    );
  if (choosing)
    return <RoleForm user={user} close={() => reload().then(() => setChoosing(false))} />;
  return (
    <div class="row">
      {open ? (
        <>
          <PasswordField input={password} autocomplete="new-password" label={t.newPassword} />
          <Button kind="primary" onClick={change}>
            {common().save}
          </Button>
          <Button onClick={() => setOpen(false)}>{common().cancel}</Button>
        </>
      ) : (
        <>
          <Button onClick={() => setOpen(true)}>{t.change}</Button>
          <Button onClick={async () => setInvited(await invite({ login: user.name }))}>
            {t.forgotten}
          </Button>
          <Button onClick={() => setChoosing(true)}>{t.changeRole}</Button>
          {profileButton}
          {lockButton}
          <Button kind="danger" onClick={remove}>
            {t.remove}
          </Button>
          {invited && <Invited invited={invited} />}
        </>
      )}
    </div>
  );
}
