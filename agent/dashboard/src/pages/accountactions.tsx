/** What an admin can do to one account. */
import { useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { common } from '../common.lang';
import { plain } from '../plain';
import { said } from '../said';
import { ROLES } from '../session';
import type { Account, UserInvited, UserRemoved } from '../types';
import { ask, Button, toast } from '../ui';
import { PasswordField } from '../ui/password';
import { invite, Invited } from './inviteuser';
import { people } from './people.lang';
import { ProfileForm } from './profile';
import { profile } from './profile.lang';

interface Props {
  user: Account;
  reload: () => Promise<void>;
}

/** For a guest of an earlier release, neither button is pressed yet. */
export function FamilyChoice({ user, reload }: Props) {
  const t = people();
  const choice = (friend: boolean, word: string) => {
    const chosen = !user.unconfirmed && !user.no_role && user.friend === friend;
    return (
      <Button
        aria-pressed={chosen}
        {...(chosen && { icon: 'check' })}
        onClick={() => call('PUT', path`/v1/users/${user.name}/friend`, { friend }).then(reload)}
      >
        {word}
      </Button>
    );
  };
  return (
    <div class="row" role="group" aria-label={t.familyOrFriend(plain(user.name))}>
      {choice(false, t.family)}
      {choice(true, t.friend)}
      {!user.unconfirmed && <span class="dim">{t.friendHow}</span>}
    </div>
  );
}

/** For an LDAP entry that has the login of an earlier account. */
export function NamesakeChoice({ user, reload }: Props) {
  const t = people();
  const at = path`/v1/users/${user.name}`;
  return (
    <div class="row" role="group" aria-label={t.sameOrOther(plain(user.logs_in_as))}>
      <span class="dim">{t.sameOrOther(plain(user.logs_in_as))}</span>
      <Button onClick={() => call('POST', `${at}/relink`, {}).then(reload)}>{t.samePerson}</Button>
      <Button onClick={() => call('PUT', `${at}/locked`, { locked: false }).then(reload)}>
        {t.otherPerson}
      </Button>
    </div>
  );
}

function RoleForm({ user, close }: { user: Account; close: () => Promise<void> }) {
  const t = people();
  const [role, setRole] = useState<string>(user.ldap ? (user.granted ?? '') : user.role);
  const [tenant, setTenant] = useState(user.tenant);
  const save = async () => {
    const at = path`/v1/users/${user.name}/role`;
    await (role ? call('PUT', at, { role }) : call('DELETE', at));
    if (!user.ldap && role !== 'tenant' && tenant !== user.tenant)
      await call('PUT', path`/v1/users/${user.name}/tenant`, { tenant });
    await close();
  };
  return (
    <div class="row">
      <select
        aria-label={t.role}
        value={role}
        onChange={(event) => setRole(event.currentTarget.value)}
      >
        {user.ldap && <option value="">{t.byGroups}</option>}
        {ROLES.map((one) => (
          <option value={one}>{t.roles[one]}</option>
        ))}
      </select>
      {!user.ldap && (
        <label class="tick">
          <input
            type="checkbox"
            checked={tenant || role === 'tenant'}
            disabled={role === 'tenant'}
            onChange={(event) => setTenant(event.currentTarget.checked)}
          />
          {t.tenant}
        </label>
      )}
      <Button kind="primary" onClick={save}>
        {common().save}
      </Button>
      <Button onClick={close}>{common().cancel}</Button>
    </div>
  );
}

export function AccountActions({ user, reload }: Props) {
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
  const roleButton = <Button onClick={() => setChoosing(true)}>{t.changeRole}</Button>;
  const profileButton = <Button onClick={() => setNaming(true)}>{profile().title}</Button>;
  if (naming)
    return (
      <ProfileForm
        at={path`/v1/users/${user.name}/profile`}
        ldap={user.ldap}
        close={() => setNaming(false)}
      />
    );
  if (choosing)
    return <RoleForm user={user} close={() => reload().then(() => setChoosing(false))} />;
  // The directory decides everything else about its people.
  if (user.ldap)
    return (
      <div class="row">
        {roleButton}
        {profileButton}
        {lockButton}
      </div>
    );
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
          {roleButton}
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
