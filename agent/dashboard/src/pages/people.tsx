/** Who may do what: oneself and one's tokens; for admins the other users and their sessions. */
import { useRef, useState } from 'preact/hooks';
import { call, path, useCsrf } from '../api';
import { common } from '../common.lang';
import { useLive } from '../live';
import type { Place } from '../router';
import { type Person, ROLES, useMay, usePerson } from '../session';
import type { LoginDelay, Session, Token } from '../types';
import {
  Ago,
  ask,
  Await,
  Button,
  Card,
  Copy,
  Empty,
  Failure,
  Facts,
  Field,
  Page,
  Table,
  Tabs,
  toast,
} from '../ui';
import { PasswordField } from '../ui/password';
import { Devices } from './devices';
import { Factors } from './factors';
import { Users } from './accounts';
import { people } from './people.lang';
import { OwnProfile } from './profile';
import { RecoveryCodeCard } from './recoverycode';

export function People({ place }: { place: Place }) {
  const t = people();
  const admin = useMay('admin');
  // Who looks for people means the others; one's own account is behind one's name, too.
  const tab = place.parts[1] ?? (admin ? 'users' : 'me');
  const tabs: [string, string][] = [
    ['users', t.users],
    ['sessions', t.sessions],
    ['me', t.me],
  ];
  return (
    <Page title={t.title} lead={t.lead}>
      {admin && <Tabs page="people" label={t.title} tabs={tabs} now={tab} />}
      {tab === 'users' && admin ? (
        <Users />
      ) : tab === 'sessions' && admin ? (
        <div class="grid">
          <Delays />
          <Sessions />
        </div>
      ) : (
        <Me />
      )}
    </Page>
  );
}

export function Me() {
  const t = people();
  const person = usePerson();
  // A new password ends the recovery code.
  const [passwords, setPasswords] = useState(0);
  const everywhere = async () => {
    if (await ask(t.everywhere, t.everywhereLoses, t.everywhere)) {
      await call('POST', '/v1/logout', { everywhere: true });
      location.reload();
    }
  };
  return (
    <div class="grid">
      <Card title={t.me}>
        <Facts
          facts={[
            [t.login, person.login],
            [t.role, t.roles[person.role]],
            [t.means, t.meansOf[person.means] ?? person.means],
          ]}
        />
        <div class="row end">
          <Button onClick={everywhere}>{t.everywhere}</Button>
        </div>
      </Card>
      <RecoveryCodeCard key={passwords} />
      <OwnProfile />
      <Password changed={() => setPasswords(passwords + 1)} />
      <Factors />
      <Devices />
      {(person.role !== 'guest' || person.tenant) && <Tokens />}
    </div>
  );
}

/** Changes one's own password; whoever knows the current one stays signed in here. */
function Password({ changed }: { changed: () => void }) {
  const t = people();
  const { means } = usePerson();
  const form = useRef<HTMLFormElement>(null);
  const [error, setError] = useState<unknown>();
  const change = async () => {
    if (!form.current!.reportValidity()) return;
    setError(undefined);
    try {
      const body = Object.fromEntries(new FormData(form.current!));
      const { csrf } = await call<Person>('PUT', '/v1/whoami/password', body);
      useCsrf(csrf ?? '');
    } catch (refusal) {
      setError(refusal);
      return;
    }
    form.current?.reset();
    toast(t.changed);
    changed();
  };
  return (
    <Card title={t.change}>
      {means === 'local' ? (
        <form ref={form} onSubmit={(event) => event.preventDefault()}>
          <PasswordField label={t.current} name="current" autocomplete="current-password" />
          <PasswordField
            label={t.newPassword}
            hint={t.passwordHint}
            minLength={10}
            autocomplete="new-password"
          />
          <p class="dim">{t.devicesStay}</p>
          {error !== undefined && <Failure error={error} />}
          <Button kind="primary" type="submit" onClick={change}>
            {t.change}
          </Button>
        </form>
      ) : (
        <p>{t.inDirectory}</p>
      )}
    </Card>
  );
}

function Tokens() {
  const t = people();
  const person = usePerson();
  const live = useLive<{ tokens: Token[] }>('/v1/tokens');
  const [secret, setSecret] = useState('');
  const name = useRef<HTMLInputElement>(null);
  const role = useRef<HTMLSelectElement>(null);
  const days = useRef<HTMLInputElement>(null);
  const make = async () => {
    if (!name.current!.reportValidity() || !days.current!.reportValidity()) return;
    const made = await call<{ token: string }>('POST', '/v1/tokens', {
      name: name.current!.value,
      role: role.current!.value,
      days: Number(days.current!.value),
    });
    setSecret(made.token);
    if (name.current) name.current.value = '';
    await live.reload();
  };
  const revoke = async (token: Token) => {
    if (await ask(t.revoke, t.revokeLoses(token.name), t.revoke)) {
      await call('DELETE', path`/v1/tokens/${token.owner}/${token.name}`);
      await live.reload();
    }
  };
  const lower = ROLES.slice(ROLES.indexOf('viewer'), ROLES.indexOf(person.role) + 1);
  if (person.tenant) lower.push('tenant');
  return (
    <Card title={t.tokens}>
      <p class="dim">{t.tokensLead}</p>
      <Await live={live}>
        {({ tokens }) =>
          tokens.length === 0 ? (
            <Empty title={t.tokensNone} />
          ) : (
            <ul class="list">
              {tokens.map((token) => (
                <li key={`${token.owner}/${token.name}`}>
                  <span class="grow">
                    <strong>{token.name}</strong>{' '}
                    <span class="dim">
                      {token.owner}, {token.role}; {t.used}{' '}
                      {token.used ? <Ago time={token.used} /> : t.never}; {t.expires}{' '}
                      <Ago time={token.expires} />
                    </span>
                  </span>
                  <Button kind="danger" onClick={() => revoke(token)}>
                    {t.revoke}
                  </Button>
                </li>
              ))}
            </ul>
          )
        }
      </Await>
      {secret && (
        <div role="status">
          <p>{t.made}</p>
          <p class="row">
            <code class="wrap">{secret}</code>
            <Copy text={secret} />
          </p>
        </div>
      )}
      <Field label={t.tokenName}>
        <input ref={name} required pattern="[A-Za-z0-9._\-]{1,64}" />
      </Field>
      <Field label={t.role}>
        <select ref={role}>
          {lower.map((one) => (
            <option value={one}>{t.roles[one]}</option>
          ))}
        </select>
      </Field>
      <Field label={t.days}>
        <input ref={days} type="number" min="1" max="365" value="90" required />
      </Field>
      <Button kind="primary" onClick={make}>
        {t.make}
      </Button>
    </Card>
  );
}

function Delays() {
  const t = people();
  const delays = useLive<{ delays: LoginDelay[] }>('/v1/login-delays').value?.delays ?? [];
  return delays.length === 0 ? null : (
    <Card title={t.delays} wide>
      <ul class="list">
        {delays.map((one) => (
          <li>
            <span class="grow">
              <strong>{[one.login, one.from].filter(Boolean).join(' · ')}</strong>{' '}
              {t.delayed[one.scope]}
            </span>
            <span class="dim">{t.waits(one.failures, one.seconds)}</span>
          </li>
        ))}
      </ul>
    </Card>
  );
}

function Sessions() {
  const t = people();
  const live = useLive<{ sessions: Session[] }>('/v1/sessions');
  const end = async (login: string) => {
    if (await ask(t.end, t.endLoses(login), t.end)) {
      await call('DELETE', path`/v1/sessions/${login}`);
      await live.reload();
    }
  };
  return (
    <Card title={t.sessions} wide>
      <Await live={live}>
        {({ sessions }) =>
          sessions.length === 0 ? (
            <Empty title={t.sessionsNone} />
          ) : (
            <Table
              caption={t.sessions}
              rows={sessions}
              id={(session) => session.login + session.opened}
              columns={[
                { title: t.login, cell: (session) => session.login },
                { title: t.role, cell: (session) => session.role },
                { title: t.means, cell: (session) => t.meansOf[session.means] ?? session.means },
                { title: t.from, cell: (session) => session.from },
                { title: t.lastSeen, cell: (session) => <Ago time={session.used} /> },
                {
                  title: common().actions,
                  cell: (session) => (
                    <Button kind="danger" onClick={() => end(session.login)}>
                      {t.end}
                    </Button>
                  ),
                },
              ]}
            />
          )
        }
      </Await>
    </Card>
  );
}
