/** Where somebody shows a one-time code or a passkey. */
import { useRef, useState } from 'preact/hooks';
import { call, Problem } from './api';
import { app } from './app.lang';
import { hasPasskeys, sign } from './passkeys';
import type { Person } from './session';
import { Failure, Field } from './ui';

const PATH = '/v1/login/second-factor';

export interface Asked {
  ticket: string;
  kinds: string[];
}

/** Returns what the node asks for, if the password was right and not enough. */
export function askedBy(error: unknown): Asked | undefined {
  return error instanceof Problem && error.type.endsWith(':second-factor')
    ? (error.more as unknown as Asked)
    : undefined;
}

interface Entry {
  enter: (person: Person) => void;
}

export function PasskeyButton({
  ticket,
  enter,
  fail,
}: Entry & { ticket?: string; fail: (error: unknown) => void }) {
  const use = async () => {
    const { challenge } = await call<{ challenge: string }>('POST', '/v1/login/challenge', {});
    const passkey = await sign(challenge);
    if (passkey) enter(await call<Person>('POST', PATH, { ticket, passkey }));
  };
  return hasPasskeys ? (
    <button type="button" class="button" onClick={() => void use().catch(fail)}>
      {app().usePasskey}
    </button>
  ) : null;
}

export function Second({ asked, enter, back }: Entry & { asked: Asked; back: () => void }) {
  const t = app();
  const code = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<unknown>();
  const submit = (event: Event) => {
    event.preventDefault();
    call<Person>('POST', PATH, { ticket: asked.ticket, code: code.current!.value }).then(
      enter,
      setError,
    );
  };
  return (
    <form onSubmit={submit}>
      <h1>{t.signInTitle}</h1>
      <p class="lead">{t.secondLead}</p>
      {error !== undefined && <Failure error={error} />}
      {asked.kinds.includes('code') && (
        <>
          <Field label={t.code}>
            <input
              ref={code}
              name="otp"
              inputMode="numeric"
              autocomplete="one-time-code"
              required
            />
          </Field>
          <button type="submit" class="button primary">
            {t.signIn}
          </button>
        </>
      )}
      {asked.kinds.includes('passkey') && !hasPasskeys && <p>{t.passkeyElsewhere}</p>}
      {asked.kinds.includes('passkey') && (
        <PasskeyButton ticket={asked.ticket} enter={enter} fail={setError} />
      )}
      <button type="button" class="button" onClick={back}>
        {t.startAgain}
      </button>
      <p class="dim">{t.lostFactor}</p>
    </form>
  );
}
