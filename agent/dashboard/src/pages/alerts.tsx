/** Where alerts go. It is green only once somebody has typed the code of a test message. */
import { useRef, useState } from 'preact/hooks';
import { call } from '../api';
import { language, LANGUAGES } from '../i18n';
import { type Live, useLive } from '../live';
import { said } from '../said';
import type { AlertRecipients, TriedAlerts } from '../types';
import { Await, Button, Card, Field, State } from '../ui';
import { alerts } from './alerts.lang';

const PATH = '/v1/alerts';
const NO_SERVER = 'smtp://127.0.0.1';

export const useAlerts = () => useLive<AlertRecipients>(PATH);

export function AlertsCard() {
  const live = useAlerts();
  return (
    <Card title={alerts().title}>
      <AlertsForm live={live} />
    </Card>
  );
}

export function AlertsForm({ live }: { live: Live<AlertRecipients> }) {
  return <Await live={live}>{(now) => <Form now={now} reload={live.reload} />}</Await>;
}

function Form({ now, reload }: { now: AlertRecipients; reload: () => Promise<void> }) {
  const t = alerts();
  const form = useRef<HTMLFormElement>(null);
  const [typed, type] = useState(now.to.join(' '));
  const isNew = now.to.length === 0 && now.language === 'en';
  const [chosen, choose] = useState<string>(isNew ? language() : now.language);
  const [sent, setSent] = useState(false);
  const to = typed.split(/[,;]?\s+/).filter(Boolean);
  const usesMail = to.some((one) => /^[^/]*@/.test(one));
  const [, user = '', host = ''] =
    (now.mail_server !== NO_SERVER && /\/\/(?:(.*)@)?(.*)/.exec(now.mail_server)) || [];
  const send = async () => {
    const given = Object.fromEntries(new FormData(form.current!)) as Record<string, string>;
    const [server, login] = [given.server?.trim(), encodeURIComponent(given.user?.trim() ?? '')];
    const tls = server === host ? now.mail_server.startsWith('smtps') : server?.endsWith(':465');
    setSent(false);
    await call('PUT', PATH, {
      to,
      mail_server: server ? `smtp${tls ? 's' : ''}://${login && `${login}@`}${server}` : undefined,
      language: chosen,
      mail_password: given.password || undefined,
    });
    await reload();
    if (to.length === 0) return;
    const tried = await call<TriedAlerts>('POST', `${PATH}/test`, {});
    const failed = tried.alerts.find((one) => !one.sent);
    if (failed) throw t.notSent(failed.to, said(failed.reason ?? '', failed.reason_said));
    setSent(true);
  };
  return (
    <div class="flow narrow">
      <p>
        <State
          state={now.confirmed ? 'ok' : 'warning'}
          word={now.confirmed ? t.arrived : t.untested}
        />
      </p>
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        <Field label={t.to} hint={t.toHint}>
          <input
            value={typed}
            inputMode="email"
            autocapitalize="none"
            onInput={(event) => type(event.currentTarget.value)}
          />
        </Field>
        <Field label={t.language}>
          <select value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
            {Object.entries(LANGUAGES).map(([code, name]) => (
              <option key={code} value={code} lang={code}>
                {name}
              </option>
            ))}
          </select>
        </Field>
        {usesMail && (
          <>
            <Field label={t.server} hint={t.serverHint}>
              <input name="server" defaultValue={host} autocapitalize="none" />
            </Field>
            <Field label={t.user}>
              <input
                name="user"
                defaultValue={decodeURIComponent(user)}
                autocapitalize="none"
                autocomplete="off"
              />
            </Field>
            <Field label={t.password} hint={user && t.passwordHint}>
              <input name="password" type="password" autocomplete="new-password" />
            </Field>
          </>
        )}
        <Button type="submit" onClick={send}>
          {t.send}
        </Button>
      </form>
      {sent && <Confirm done={() => reload().then(() => setSent(false))} />}
    </div>
  );
}

function Confirm({ done }: { done: () => Promise<void> }) {
  const t = alerts();
  const code = useRef<HTMLInputElement>(null);
  const confirm = () => call('POST', `${PATH}/confirm`, { code: code.current!.value }).then(done);
  return (
    <form onSubmit={(event) => event.preventDefault()}>
      <Field label={t.code} hint={t.codeHint}>
        <input ref={code} inputMode="numeric" autocomplete="one-time-code" />
      </Field>
      <Button kind="primary" type="submit" onClick={confirm}>
        {t.confirm}
      </Button>
    </form>
  );
}
