/** An account's display name and mail address. */
import { useRef } from 'preact/hooks';
import type { UserProfile } from '../types';
import { call } from '../api';
import { common } from '../common.lang';
import { useLive } from '../live';
import { usePerson } from '../session';
import { Await, Button, Card, Field, toast } from '../ui';
import { profile } from './profile.lang';

const OWN = '/v1/whoami/profile';

export function OwnProfile() {
  return (
    <Card title={profile().title}>
      <ProfileForm at={OWN} ldap={usePerson().means !== 'local'} />
    </Card>
  );
}

export function MailMissing() {
  const own = useLive<UserProfile>(OWN).value;
  return own && !own.mail && !own.ldap_mail ? (
    <p>
      <a href="#/people/me">{profile().missing}</a>
    </p>
  ) : null;
}

export function ProfileForm({
  at,
  ldap,
  close,
}: {
  at: string;
  ldap: boolean;
  close?: () => void;
}) {
  const t = profile();
  const live = useLive<UserProfile>(at);
  const form = useRef<HTMLFormElement>(null);
  const save = async () => {
    if (!form.current!.reportValidity()) return;
    await call('PUT', at, Object.fromEntries(new FormData(form.current!)));
    await live.reload();
    toast(t.saved);
    close?.();
  };
  return (
    <Await live={live}>
      {(now) => (
        <form ref={form} onSubmit={(event) => event.preventDefault()}>
          <Field label={t.display}>
            <input name="display" defaultValue={now.display} maxLength={128} disabled={ldap} />
          </Field>
          <Field label={t.mail} hint={t.mailHint}>
            <input name="mail" type="email" defaultValue={now.mail} placeholder={now.ldap_mail} />
          </Field>
          <div class="row">
            <Button type="submit" onClick={save}>
              {common().save}
            </Button>
            {close && <Button onClick={close}>{common().cancel}</Button>}
          </div>
        </form>
      )}
    </Await>
  );
}
