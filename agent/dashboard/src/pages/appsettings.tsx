/** An installed app's warnings, answers, secrets and actions, for operators. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { language } from '../i18n';
import { begin } from '../jobs';
import { useLive } from '../live';
import { useMay } from '../session';
import type { AppAction, AppActionOutput, AppAnswer, AppField, AppSettings, Stack } from '../types';
import { ask, Button, toast } from '../ui';
import { AppControl, AppWarnings, filledIn } from './appform';
import { appSettings } from './appsettings.lang';
import { Login } from './myapps';

function useSettings(stack: Stack) {
  const base = path`/v1/installed/${stack.name}`;
  const { value, reload } = useLive<AppSettings>(`${base}/settings?lang=${language()}`);
  // Not at each job: one of them may remove the stack.
  useEffect(() => void (value && reload()), [stack.version]);
  return { base, value };
}

/** What its owner must see without looking for it. */
export function AppNotes({ stack, busy }: { stack: Stack; busy: boolean }) {
  const t = appSettings();
  const { base, value } = useSettings(stack);
  if (!value?.unclaimed && !value?.warnings.length) return null;
  const open = async () => {
    if (await ask(t.open, t.openLoses, t.open)) await begin('POST', `${base}/open`);
  };
  return (
    <div class="wide flow">
      <AppWarnings warnings={value.warnings} />
      {value.unclaimed && (
        <>
          <p>{t.unclaimed}</p>
          <Button disabled={busy} onClick={open}>
            {t.open}
          </Button>
        </>
      )}
    </div>
  );
}

export function Settings({ stack, busy }: { stack: Stack; busy: boolean }) {
  const t = appSettings();
  const admin = useMay('admin');
  const [shown, show] = useState(false);
  const { base, value } = useSettings(stack);
  if (!value) return null;
  const fields = value.fields.filter((field) => !field.fixed);
  return (
    <details class="app-settings" onToggle={(event) => show(event.currentTarget.open)}>
      <summary>{t.title}</summary>
      {shown && (
        <>
          <Answers key={JSON.stringify(fields)} base={base} fields={fields} busy={busy} />
          {value.actions.map((action) => (
            <Action key={action.id} base={base} action={action} busy={busy} />
          ))}
          {admin && value.fields.some(isSecret) && (
            <div>
              <Login name={stack.name} all={[t.secrets, t.hideSecrets]} />
            </div>
          )}
        </>
      )}
    </details>
  );
}

const isSecret = (field: AppField) => field.type === 'secret' || field.type === 'password';

function Answers({ base, fields, busy }: { base: string; fields: AppAnswer[]; busy: boolean }) {
  const t = appSettings();
  const form = useRef<HTMLFormElement>(null);
  const apply = async () => {
    if (!form.current!.reportValidity()) return;
    const filled = filledIn(form.current!, fields);
    const changed = fields.filter(({ name, value }) => (filled[name] ?? '') !== (value ?? ''));
    if (changed.length === 0) return toast(t.unchanged);
    const values = Object.fromEntries(changed.map(({ name }) => [name, filled[name] ?? '']));
    await begin('POST', `${base}/settings`, { values });
  };
  return (
    <form ref={form} onSubmit={(event) => event.preventDefault()}>
      {fields.map((field) => (
        <AppControl
          key={field.name}
          field={
            isSecret(field)
              ? { ...field, type: 'password', required: false, help: t.keeps }
              : { ...field, default: field.value ?? '' }
          }
        />
      ))}
      <p class="dim">{t.restarts}</p>
      <Button type="submit" disabled={busy} onClick={apply}>
        {t.apply}
      </Button>
    </form>
  );
}

function Action({ base, action, busy }: { base: string; action: AppAction; busy: boolean }) {
  const form = useRef<HTMLFormElement>(null);
  const [output, show] = useState('');
  const run = async () => {
    if (!form.current!.reportValidity()) return;
    show('');
    const values = filledIn(form.current!, action.fields);
    const answer = await call<AppActionOutput>('POST', base + path`/actions/${action.id}`, {
      values,
    });
    form.current?.reset();
    show(answer.output || appSettings().done);
  };
  return (
    <form ref={form} aria-label={action.label} onSubmit={(event) => event.preventDefault()}>
      {action.fields.length > 0 && <h3>{action.label}</h3>}
      {action.fields.map((field) => (
        <AppControl field={field} key={field.name} />
      ))}
      <Button type="submit" disabled={busy} onClick={run}>
        {action.label}
      </Button>
      <output>{output}</output>
    </form>
  );
}
