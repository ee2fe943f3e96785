/** Where somebody who was invited chooses a name and a password. */
import { useRef, useState } from 'preact/hooks';
import { call } from './api';
import { app } from './app.lang';
import { username } from './plain';
import { askedBy } from './second';
import type { Person } from './session';
import { Failure, Field } from './ui';
import { PasswordField } from './ui/password';

export function Welcome({
  code,
  login,
  enter,
  back,
  more,
}: {
  code: string;
  login: string;
  enter: (person: Person) => void;
  back: () => void;
  /** Hears that the password was taken, and that the account has a second factor. */
  more: (error: unknown) => void;
}) {
  const t = app();
  const form = useRef<HTMLFormElement>(null);
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const [chosen, choose] = useState('');
  const differs = username(chosen) !== chosen.trim().toLowerCase();
  const submit = async (event: Event) => {
    event.preventDefault();
    setState({ busy: true });
    const typed = Object.fromEntries(new FormData(form.current!)) as Record<string, string>;
    try {
      const person = await call<Person>('POST', '/v1/welcome', typed);
      location.hash = '';
      enter(person);
    } catch (error) {
      if (askedBy(error)) {
        location.hash = '';
        more(error);
      }
      setState({ busy: false, error });
    }
  };
  return (
    <form ref={form} onSubmit={(event) => void submit(event)}>
      <h1>{login ? t.reset : t.welcome}</h1>
      <p class="lead">{login ? t.againLead : t.invitedLead}</p>
      {state.error !== undefined && <Failure error={state.error} />}
      <Field label={t.invitation}>
        <input name="code" defaultValue={code} autocomplete="off" autocapitalize="none" required />
      </Field>
      <Field label={t.login} hint={differs && `${t.signInAs} ${username(chosen)}`}>
        <input
          name="login"
          defaultValue={login}
          onInput={(event) => choose(event.currentTarget.value)}
          autocomplete="username"
          autocapitalize="none"
          required
        />
      </Field>
      <PasswordField
        label={t.chosen}
        hint={t.chosenHint}
        minLength={10}
        autocomplete="new-password"
      />
      <button type="submit" class="button primary" disabled={state.busy}>
        {t.signIn}
      </button>
      <button type="button" class="button" onClick={back}>
        {t.haveAccount}
      </button>
    </form>
  );
}
