/** Where an admin with a recovery code chooses a new password. */
import { useState } from 'preact/hooks';
import { call } from '../api';
import { app } from '../app.lang';
import { common } from '../common.lang';
import { askedBy } from '../second';
import type { Person } from '../session';
import { Failure, Field } from '../ui';
import { PasswordField } from '../ui/password';

/** `back` is given the node's request for a second factor, if there is one. */
export function Forgotten({
  enter,
  back,
}: {
  enter: (person: Person) => void;
  back: (asked?: unknown) => void;
}) {
  const t = app();
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const submit = async (event: Event) => {
    event.preventDefault();
    const typed = Object.fromEntries(new FormData(event.target as HTMLFormElement));
    setState({ busy: true });
    try {
      enter(await call<Person>('POST', '/v1/login/recovery', typed));
    } catch (error) {
      if (!askedBy(error)) return setState({ busy: false, error });
      back(error);
    }
    // That page offers the next code.
    location.hash = '#/people/me';
  };
  return (
    <form onSubmit={(event) => void submit(event)}>
      <h1>{t.reset}</h1>
      <p>
        {t.resetLead} <code>sudo cloudy user recovery-code admin</code>
      </p>
      {state.error !== undefined && <Failure error={state.error} />}
      <Field label={t.login}>
        <input
          name="login"
          defaultValue="admin"
          autocomplete="username"
          autocapitalize="none"
          required
        />
      </Field>
      <Field label={t.recoveryCode}>
        <input name="code" autocomplete="off" autocapitalize="none" required />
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
      <button type="button" class="button" onClick={() => back()}>
        {common().cancel}
      </button>
    </form>
  );
}
