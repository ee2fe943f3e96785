/** The app that a stack came of, and its update to what its catalogue has by now. */
import { useRef } from 'preact/hooks';
import { path } from '../api';
import { language } from '../i18n';
import { begin } from '../jobs';
import { useLive } from '../live';
import { link } from '../router';
import { useMay } from '../session';
import type { AppField, Stack, StackApp } from '../types';
import { ask, Await, Button, Card, Facts } from '../ui';
import { AppControl, filledIn } from './appform';
import { apps } from './apps.lang';
import { Settings } from './appsettings';
import { containers } from './containers.lang';
import { Tried, Updates } from './updates';

export function AppCard({ stack, app, busy }: { stack: Stack; app: StackApp; busy: boolean }) {
  const t = apps();
  const operator = useMay('operator');
  return (
    <Card title={t.app}>
      <Facts
        facts={[
          [t.app, <a href={link('apps', 'of', app.catalogue, app.id)}>{app.id}</a>],
          [t.version, app.version],
          [t.catalogue, app.catalogue],
        ]}
      />
      <Updates stack={stack.name} />
      {operator && <Settings stack={stack} busy={busy} />}
    </Card>
  );
}

interface Updated {
  stack: Stack;
  app: StackApp;
  newest: string;
  busy: boolean;
}

export function NewVersion(props: Updated) {
  const operator = useMay('operator');
  return (
    <Card title={containers().newVersion}>
      <Tried stack={props.stack.name} />
      {operator && <Update key={props.newest} {...props} />}
    </Card>
  );
}

/** Asks for what the newest version needs and the stack does not have, and only then for more. */
export function Update(props: Updated) {
  return props.app.lacking?.length ? <Asking {...props} /> : <UpdateForm {...props} fields={[]} />;
}

function Asking(props: Updated) {
  const { id, catalogue, lacking } = props.app;
  const live = useLive<{ fields: AppField[] }>(
    path`/v1/apps/${id}?catalogue=${catalogue}&lang=${language()}`,
  );
  return (
    <Await live={live}>
      {({ fields }) => (
        <UpdateForm {...props} fields={fields.filter((field) => lacking!.includes(field.name))} />
      )}
    </Await>
  );
}

function UpdateForm({ stack, app, newest, busy, fields }: Updated & { fields: AppField[] }) {
  const t = apps();
  const form = useRef<HTMLFormElement>(null);
  const edited = (app.edited ?? []).join(', ');
  const update = async () => {
    if (!form.current!.reportValidity()) return;
    const values = filledIn(form.current!, fields);
    const loses = edited
      ? `${t.updateLoses} ${t.editedLoses(edited, stack.version)}`
      : t.updateLoses;
    if (await ask(t.updateTo(newest), loses, t.updateTo(newest))) {
      await begin('POST', path`/v1/stacks/${stack.name}/update`, { values, force: edited !== '' });
    }
  };
  return (
    <form ref={form} onSubmit={(event) => event.preventDefault()}>
      {fields.map((field) => (
        <AppControl field={field} key={field.name} />
      ))}
      <Button type="submit" disabled={busy} onClick={update}>
        {t.updateTo(newest)}
      </Button>
    </form>
  );
}
