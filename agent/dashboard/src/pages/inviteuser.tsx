/** Invites people to choose a name and a password of their own, or another password. */
import { useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { moment } from '../i18n';
import { useLive } from '../live';
import { link } from '../router';
import type { Role } from '../session';
import type { Module, UserInvitation, UserInvited } from '../types';
import { Ago, Await, Button, Card, Copy, Field } from '../ui';
import { CodeOf } from '../ui/qr';
import { people } from './people.lang';

export const invite = (body: { login?: string; role?: Role }) =>
  call<UserInvited>('POST', '/v1/user-invitations', body);

/** Whether other machines can open the address that this page has. */
const isForOthers = !/^(localhost|127\.|\[::1\])/.test(location.hostname);

/** Where people sign in on the home network, if apps open there. Undefined while it loads. */
function useHome(wanted: boolean): { home: string | undefined } | undefined {
  const list = useLive<{ modules: Module[] }>(wanted ? '/v1/modules' : undefined);
  const runs = list.value?.modules.some(({ id, phase }) => id === 'web' && phase === 'running');
  const certificate = useLive<{ home?: string }>(runs ? '/v1/modules/web/certificate' : undefined);
  const { value, error } = runs ? certificate : list;
  return !wanted || value || error ? { home: certificate.value?.home } : undefined;
}

export type Invitation = Omit<UserInvited, 'id' | 'created'>;

type InvitedProps = { invited: Invitation; page?: string | undefined };

/** What is sent to them, or read out. `page` is where it opens, if not at this address. */
export function Invited(props: InvitedProps) {
  // A guest needs no dashboard, and so meets no warning about its certificate.
  const value = useHome(props.invited.role === 'guest');
  // No error is shown, because the dashboard's own link still works.
  return (
    <div class="spaced" role="status">
      <Await live={{ value, error: undefined }}>
        {({ home }) => <Instructions {...props} home={home} />}
      </Await>
    </div>
  );
}

function Instructions({ invited, page, home }: InvitedProps & { home: string | undefined }) {
  const t = people();
  const to = ['welcome', invited.code, ...(invited.login ? [invited.login] : [])];
  const query = new URLSearchParams({
    code: invited.code,
    ...(invited.login && { login: invited.login }),
  });
  const url = home
    ? `${home}.cloudy/welcome?${query}`
    : (page ?? location.origin + location.pathname) + link(...to);
  const until = moment(invited.expires);
  return (
    <>
      {isForOthers || home ? (
        <>
          <p>
            {t.sendLink(until)} {home && t.atHome}
          </p>
          <p class="row">
            <code class="wrap">{url}</code>
            <Copy text={url} />
          </p>
          <CodeOf text={url} label={t.scan} />
        </>
      ) : (
        <p>{t.goodOnce(until)}</p>
      )}
      <p>
        {home && invited.login ? t.resetByPhone : t.byPhone}{' '}
        <code class="invitation">{invited.code}</code>
        {invited.login && ` (${t.login}: ${invited.login})`}
      </p>
    </>
  );
}

export function InviteUser({ roles }: { roles: Role[] }) {
  const t = people();
  const live = useLive<{ invitations: UserInvitation[] }>('/v1/user-invitations');
  const role = useRef<HTMLSelectElement>(null);
  const [invited, setInvited] = useState<UserInvited>();
  const make = async () => {
    setInvited(await invite({ role: role.current!.value as Role }));
    await live.reload();
  };
  const withdraw = async (id: string) => {
    await call('DELETE', path`/v1/user-invitations/${id}`);
    if (invited?.id === id) setInvited(undefined);
    await live.reload();
  };
  return (
    <Card title={t.invite}>
      <p class="dim">{t.inviteLead}</p>
      {invited && <Invited invited={invited} />}
      <ul class="list">
        {(live.value?.invitations ?? []).map((one) => (
          <li key={one.id}>
            <span class="grow">
              {one.login ?? t.roles[one.role]}{' '}
              <span class="dim">
                {t.expires} <Ago time={one.expires} />
              </span>
            </span>
            <Button onClick={() => withdraw(one.id)}>{t.withdraw}</Button>
          </li>
        ))}
      </ul>
      <Field label={t.role}>
        <select ref={role}>
          {roles.map((one) => (
            <option value={one}>{t.roles[one]}</option>
          ))}
        </select>
      </Field>
      <Button kind="primary" onClick={make}>
        {t.invite}
      </Button>
    </Card>
  );
}
