/** A field for a password, which can be shown. */
import type { Ref } from 'preact';
import { useState } from 'preact/hooks';
import { common } from '../common.lang';
import { Field } from '.';

export function PasswordField({
  label,
  hint,
  name = 'password',
  input = null,
  ...more
}: {
  label: string;
  hint?: string;
  name?: string;
  input?: Ref<HTMLInputElement>;
  autocomplete: 'current-password' | 'new-password';
  autofocus?: boolean;
  minLength?: number;
}) {
  const [shown, show] = useState(false);
  return (
    <div class="password">
      <Field label={label} hint={hint}>
        <input
          ref={input}
          name={name}
          type={shown ? 'text' : 'password'}
          autocapitalize="none"
          spellcheck={false}
          required
          {...more}
        />
      </Field>
      <label class="tick">
        <input
          type="checkbox"
          checked={shown}
          onChange={(event) => show(event.currentTarget.checked)}
        />
        {common().showTyped}
      </label>
    </div>
  );
}
