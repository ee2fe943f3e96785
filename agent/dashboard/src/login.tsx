/** Where somebody says who they are. */

import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { call } from './api';
import { app } from './app.lang';
import { LanguageChoice } from './choices';
import type { Language } from './i18n';
import { Forgotten } from './pages/forgotten';
import { usePlace } from './router';
import { askedBy, PasskeyButton, Second } from './second';
import type { Person } from './session';
import { Failure, Field } from './ui';
import { PasswordField } from './ui/password';
import { Wall } from './ui/tile';
import { Welcome } from './welcome';

type Enter = (person: Person) => void;

export function Login({
  refusal,
  enter,
  changeLanguage,
}: {
  refusal: unknown;
  enter: Enter;
  changeLanguage: (language: Language) => void;
}) {
  const t = app();
  const { parts } = usePlace();
  const [wants, setWants] = useState<boolean>();
  const [begun, begin] = useState(refusal);
  const [forgot, setForgot] = useState(false);
  return (
    <div class="door-page">
      <Wall name={location.hostname} tile={120} />
      <main class="login">
        {forgot ? (
          <Forgotten
            enter={enter}
            back={(asked) => {
              setForgot(false);
              begin(asked);
            }}
          />
        ) : (wants ?? parts[0] === 'welcome') ? (
          <Welcome
            code={parts[1] ?? ''}
            login={parts[2] ?? ''}
            enter={enter}
            back={() => setWants(false)}
            more={(error) => {
              setWants(false);
              begin(error);
            }}
          />
        ) : (
          <SignIn title={t.signInTitle} lead={t.signInLead} begun={begun} enter={enter}>
            <button type="button" class="button" onClick={() => setWants(true)}>
              {t.haveInvitation}
            </button>
            <p class="dim">{t.forgotten}</p>
            <button type="button" class="button" onClick={() => setForgot(true)}>
              {t.haveCode}
            </button>
            <LanguageChoice change={changeLanguage} />
          </SignIn>
        )}
      </main>
    </div>
  );
}

/** The same over a page, which keeps what was typed into it. */
export function LoginAgain({
  login,
  enter,
  leave,
}: {
  login: string;
  enter: Enter;
  leave: () => void;
}) {
  const t = app();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current!.showModal(), []);
  return (
    <dialog
      ref={dialog}
      class="dialog login"
      aria-label={t.ended}
      onCancel={(event) => event.preventDefault()}
      onClose={leave}
    >
      <SignIn title={t.ended} lead={t.endedLead} known={login} enter={enter}>
        <button type="button" class="button" onClick={leave}>
          {t.notMe}
        </button>
      </SignIn>
    </dialog>
  );
}

/** `begun` is what the node said to a password that was given elsewhere. */
function SignIn({
  title,
  lead,
  known = '',
  begun,
  enter,
  children,
}: {
  title: string;
  lead: string;
  known?: string;
  begun?: unknown;
  enter: Enter;
  children: ComponentChildren;
}) {
  const t = app();
  const login = useRef<HTMLInputElement>(null);
  const password = useRef<HTMLInputElement>(null);
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({
    busy: false,
    error: begun,
  });

  const submit = async (event: Event) => {
    event.preventDefault();
    setState({ busy: true });
    try {
      enter(
        await call<Person>('POST', '/v1/login', {
          login: login.current!.value,
          password: password.current!.value,
        }),
      );
    } catch (error) {
      setState({ busy: false, error });
      password.current!.select();
    }
  };
  const asked = askedBy(state.error);
  if (asked) return <Second asked={asked} enter={enter} back={() => setState({ busy: false })} />;
  return (
    <form onSubmit={(event) => void submit(event)}>
      <h1>{title}</h1>
      <p class="lead">{lead}</p>
      {state.error !== undefined && <Failure error={state.error} />}
      <Field label={t.login}>
        <input
          ref={login}
          name="login"
          defaultValue={known}
          autocomplete="username"
          autocapitalize="none"
          required
        />
      </Field>
      <PasswordField
        label={t.password}
        input={password}
        autocomplete="current-password"
        autofocus={known !== ''}
      />
      <button type="submit" class="button primary" disabled={state.busy}>
        {t.signIn}
      </button>
      <PasskeyButton enter={enter} fail={(error) => setState({ busy: false, error })} />
      {children}
    </form>
  );
}
