/** Passkeys and one-time codes: one's own, and for admins whether they are a must. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Factor, FactorOffer, OwnFactors } from '../types';
import { call, get, path } from '../api';
import { common } from '../common.lang';
import { useLive } from '../live';
import { hasPasskeys, make } from '../passkeys';
import { usePerson } from '../session';
import { Ago, ask, Await, Button, Card, Copy, Failure, Field, toast } from '../ui';
import { PasswordField } from '../ui/password';
import { CodeOf } from '../ui/qr';
import { factors } from './factors.lang';
import { people } from './people.lang';

const PATH = '/v1/factors';

type Typed = Record<string, string>;
type Step =
  | { add: 'passkey' }
  | { add: 'code'; offer: FactorOffer }
  | { remove: Factor }
  | { renew: true };

export const Used = ({ time }: { time: string | undefined }) =>
  time ? (
    <>
      {people().used} <Ago time={time} />
    </>
  ) : (
    <>{factors().unused}</>
  );

export function Factors() {
  const t = factors();
  const live = useLive<OwnFactors>(PATH);
  const [step, setStep] = useState<Step>();
  const [codes, show] = useState<string[]>([]);
  const done = async () => {
    setStep(undefined);
    await live.reload();
  };
  return (
    <Card title={t.title}>
      <p class="dim">{t.lead}</p>
      <Await live={live}>
        {(own) => (
          <>
            {own.required && own.factors.length === 0 && <p>{t.lacking}</p>}
            <ul class="list">
              {own.factors.map((one) => (
                <li key={one.name}>
                  <span class="grow">
                    <strong>{one.name}</strong>{' '}
                    <span class="dim">
                      {t[one.kind]}; <Used time={one.used} />
                    </span>
                  </span>
                  <Button onClick={() => setStep({ remove: one })}>{t.remove}</Button>
                </li>
              ))}
              {own.factors.length > 0 && (
                <li>
                  <span class="grow">
                    <strong>{t.backup}</strong>{' '}
                    <span class="dim">{t.left(own.backup_codes_left)}</span>
                  </span>
                  <Button onClick={() => setStep({ renew: true })}>{t.renew}</Button>
                </li>
              )}
            </ul>
          </>
        )}
      </Await>
      {step ? (
        <Change step={step} done={done} show={show} />
      ) : codes.length > 0 ? (
        <div class="waits" role="status">
          <p>{t.keep}</p>
          <ul>
            {codes.map((one) => (
              <li>
                <code>{one}</code>
              </li>
            ))}
          </ul>
          <div class="row">
            <Button onClick={() => show([])}>{t.kept}</Button>
            <Copy text={codes.join('\n')} />
          </div>
        </div>
      ) : (
        <>
          <div class="row">
            {hasPasskeys && (
              <Button onClick={() => setStep({ add: 'passkey' })}>{t.addPasskey}</Button>
            )}
            <Button
              onClick={async () => setStep({ add: 'code', offer: await get('/v1/factor-offer') })}
            >
              {t.addCode}
            </Button>
          </div>
          {!hasPasskeys && <p class="dim">{t.needsName}</p>}
        </>
      )}
    </Card>
  );
}

function Change({
  step,
  done,
  show,
}: {
  step: Step;
  show: (codes: string[]) => void;
  done: () => Promise<void>;
}) {
  const t = factors();
  const { login, display } = usePerson();
  // After a wrong password the device is not asked for a second one.
  const made = useRef<string | undefined>();
  const change = async (method: 'POST' | 'DELETE', to: string, body: object) =>
    show((await call<OwnFactors>(method, to, body)).backup_codes);
  if ('renew' in step) {
    return (
      <Confirmed
        word={t.replace}
        done={done}
        send={(typed) => change('POST', '/v1/whoami/backup-codes', typed)}
      />
    );
  }
  if ('remove' in step) {
    const { name } = step.remove;
    return (
      <Confirmed
        word={`${t.remove}: ${name}`}
        done={done}
        send={(typed) => change('DELETE', path`/v1/factors/${name}`, typed)}
      />
    );
  }
  const proof = async () => {
    if (step.add === 'code') return { key: step.offer.key };
    made.current ??= await make(
      (await get<FactorOffer>('/v1/factor-offer')).challenge,
      login,
      display,
    );
    return made.current && { passkey: made.current };
  };
  const send = async (typed: Typed) => {
    const shown = await proof();
    if (!shown) return;
    await change('POST', PATH, { ...typed, ...shown });
    toast(t.added);
  };
  return (
    <Confirmed word={t.add} done={done} send={send}>
      {step.add === 'code' && (
        <>
          <CodeOf text={step.offer.uri} label={t.scan} />
          <p>
            <code class="wrap">{step.offer.key.replace(/.{4}(?!$)/g, '$& ')}</code>
          </p>
          <Field label={t.shows}>
            <input name="code" required inputMode="numeric" autocomplete="one-time-code" />
          </Field>
        </>
      )}
      <Field label={t.where}>
        <input name="name" required maxLength={64} />
      </Field>
    </Confirmed>
  );
}

/** A form that ends with one's password. */
function Confirmed({
  word,
  send,
  done,
  children,
}: {
  word: string;
  send: (typed: Typed) => Promise<unknown>;
  done: () => Promise<void>;
  children?: ComponentChildren;
}) {
  const form = useRef<HTMLFormElement>(null);
  const [error, setError] = useState<unknown>();
  const submit = async () => {
    if (form.current!.reportValidity())
      await send(Object.fromEntries(new FormData(form.current!)) as Typed).then(done, setError);
  };
  return (
    <form ref={form} onSubmit={(event) => event.preventDefault()}>
      {children}
      <PasswordField label={factors().yours} autocomplete="current-password" />
      {error !== undefined && <Failure error={error} />}
      <div class="row">
        <Button kind="primary" type="submit" onClick={submit}>
          {word}
        </Button>
        <Button onClick={done}>{common().cancel}</Button>
      </div>
    </form>
  );
}

export function FactorRules() {
  const t = factors();
  const live = useLive<OwnFactors>(PATH);
  const who = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<unknown>();
  const require = (required: boolean) =>
    call('PUT', '/v1/factor-rule', { required })
      .then(() => setError(undefined), setError)
      .then(live.reload);
  const reset = async () => {
    const name = who.current!.value.trim();
    if (who.current!.reportValidity() && (await ask(t.reset, t.resetLoses(name), t.reset))) {
      await call('DELETE', path`/v1/users/${name}/factors`);
      toast(t.resetLoses(name));
    }
  };
  return (
    <Card title={t.title}>
      <label class="tick field">
        <input
          type="checkbox"
          checked={live.value?.required ?? false}
          onChange={(event) => void require(event.currentTarget.checked)}
        />
        {t.require}
      </label>
      {error !== undefined && <Failure error={error} />}
      <Field label={t.lost}>
        <input ref={who} required autocomplete="off" autocapitalize="none" />
      </Field>
      <Button onClick={reset}>{t.reset}</Button>
    </Card>
  );
}
