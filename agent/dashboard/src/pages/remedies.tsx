/** What mends each thing that the doctor finds: a press, or a form that is filled in. */

import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import rooms from 'rooms:index.ts';
import { call, path } from '../api';
import { app } from '../app.lang';
import { common } from '../common.lang';
import { begin } from '../jobs';
import { plain } from '../plain';
import { useMay, usePerson } from '../session';
import type { Check } from '../types';
import { ask, Button, Field, State, toast } from '../ui';
import { Way } from '../ui/way';
import { recovery } from './recovery.lang';
import { remedies } from './remedies.lang';
import { backupPress } from './verdicts';

const KEY_BYTES = 32;
const RESTART_MILLIS = 10_000;

/** Changes the node, and has it start anew with that; `first` is asked before. */
async function change(settings: object | undefined, action: string, first = '') {
  const t = remedies();
  if (!(await ask(action, `${first} ${t.restartLoses}`, action))) return false;
  if (settings) await call('POST', '/v1/agent/settings', settings);
  await call('POST', '/v1/agent/restart', {});
  toast(t.restarts);
  return true;
}

function AdminButton({ word, press }: { word: string; press: () => unknown }) {
  return useMay('admin') ? (
    <Button onClick={press}>{word}</Button>
  ) : (
    <span class="dim">{remedies().askAdmin}</span>
  );
}

async function turnOnHttps() {
  const t = remedies();
  if ((await change({ https: true }, t.https, t.httpsLoses)) && location.protocol === 'http:') {
    setTimeout(() => (location.protocol = 'https:'), RESTART_MILLIS);
  }
}

/** Returns the one press that mends a finding, or leads to where it is mended. */
export function pressFor(check: Check, again: () => Promise<void>): ComponentChildren {
  const { code, seen } = check;
  const ofBackups = backupPress(check, again);
  if (ofBackups) return ofBackups;
  const t = remedies();
  const details = common().details;
  const post = (to: string) => () => call('POST', to, {}).then(again);
  if (code.startsWith('box-') || code === 'config-no-engine')
    return <Way to={['box']} word={app().pages.care} />;
  switch (code) {
    case 'disk-full':
    case 'disk-low':
    case 'data-disk-full':
    case 'data-disk-low':
      return <Way to={['space']} word={t.room} />;
    case 'agreement-asked':
      return <Way to={['neighbours']} word={details} />;
    case 'memory-short':
      return <Way to={['stacks', 'containers']} word={t.memory} />;
    case 'clock-behind':
    case 'clock-ahead':
    case 'clock-told':
      return Object.hasOwn(rooms, 'time') ? (
        <Way to={['modules', 'time']} word={t.clock} />
      ) : undefined;
    case 'family-unconfirmed':
      return <Way to={['people', 'users']} word={t.confirmGuests} />;
    case 'namesakes-waiting':
    case 'accounts-excluded':
      return <Way to={['people', 'users']} word={details} />;
    case 'password-repeated':
      return <Way to={['people', 'sessions']} word={details} />;
    case 'config-first-password':
      return <Way to={['people', 'me']} word={t.password} />;
    case 'config-restart-needed':
      return <AdminButton word={t.restart} press={() => change(undefined, t.restart)} />;
    case 'config-reload-needed':
    case 'config-unreadable':
      return <Way to={['settings']} word={details} />;
    case 'module-ill':
      return (
        <div class="row">
          <Button onClick={post(path`/v1/modules/${seen.module!}/restart`)}>{t.restart}</Button>
          <Way to={['modules', seen.module!]} word={details} />
        </div>
      );
    case 'service-ill':
    case 'service-out-of-reach':
      return (
        <a class="button" href="#/services?health=failing">
          {details}
        </a>
      );
    case 'stack-ill':
      return (
        <div class="row">
          <Button onClick={() => begin('POST', path`/v1/stacks/${seen.stack!}/restart`)}>
            {t.restart}
          </Button>
          <Way to={['stacks', 'of', seen.stack!]} word={details} />
        </div>
      );
    case 'private-port-open':
      return <Way to={['stacks', 'of', seen.stack!]} word={details} />;
    case 'backup-sheet':
      return <Way to={['apps', 'backups']} word={recovery().sheet} />;
    case 'backups-due':
    case 'backups-only-here':
    case 'backups-untested':
    case 'backups-incomplete':
    case 'backup-copy-old':
    case 'backup-images':
    case 'backup-no-node':
    case 'backup-test-failed':
      return <Way to={['apps', 'backups']} word={details} />;
    case 'secrets-open':
      return <AdminButton word={t.close} press={post('/v1/doctor/permissions')} />;
    case 'gossip-left':
      return <AdminButton word={t.rejoin} press={() => change(undefined, t.rejoin)} />;
    case 'address-gone':
      return (
        <AdminButton word={t.follow} press={() => change({ follow_address: true }, t.follow)} />
      );
    case 'config-insecure':
    case 'config-not-opened':
      return <AdminButton word={t.https} press={turnOnHttps} />;
    case 'config-plain-ldap':
      return (
        <AdminButton
          word={t.startTls}
          press={() => change({ start_tls: true }, t.startTls, t.startTlsLoses)}
        />
      );
    default:
      return undefined;
  }
}

/** Returns the form that mends a finding, for admins. */
export function formFor({ code, seen }: Check, again: () => Promise<void>): ComponentChildren {
  const t = remedies();
  const useKey = (gossip_key: string) => change({ gossip_key }, t.useKey, t.keyLoses);
  const join = async (address: string) => {
    await call('POST', '/v1/join', { addresses: [address] });
    await call('POST', '/v1/agent/settings', { join: [address] });
    await again();
  };
  switch (code) {
    case 'config-open-gossip':
      return (
        <Ask
          label={t.key}
          hint={t.newKey}
          filled={btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(KEY_BYTES))))}
          word={t.useKey}
          send={useKey}
        />
      );
    case 'gossip-key':
      return <Ask label={t.key} hint={t.theirKey} word={t.useKey} send={useKey} />;
    case 'gossip-lost':
    case 'gossip-silent':
      return <Ask label={t.neighbour} hint={t.neighbourHint} word={t.join} send={join} />;
    case 'address-guessed':
      return (
        <Ask
          label={t.address}
          filled={seen.address ?? ''}
          word={common().save}
          send={(advertise) => change({ advertise }, common().save)}
        />
      );
    case 'ldap-failing':
    case 'ldap-unused':
      return <TryDirectory />;
    default:
      return undefined;
  }
}

/** One field with its button; what it is filled with stays while the page is drawn anew. */
export function Ask({
  label,
  hint,
  filled = '',
  word,
  send,
}: {
  label: string;
  hint?: string;
  filled?: string;
  word: string;
  send: (text: string) => unknown;
}) {
  const field = useRef<HTMLInputElement>(null);
  const [first] = useState(filled);
  return (
    <form class="mend" onSubmit={(event) => event.preventDefault()}>
      <Field label={label} hint={hint}>
        <input ref={field} defaultValue={first} required autocapitalize="none" spellcheck={false} />
      </Field>
      <div class="row">
        <Button
          type="submit"
          onClick={() => field.current!.reportValidity() && send(field.current!.value.trim())}
        >
          {word}
        </Button>
      </div>
    </form>
  );
}

interface Step {
  step: string;
  ok: boolean;
  detail: string;
  remedy: string;
}

function TryDirectory() {
  const t = remedies();
  const [steps, show] = useState<Step[]>([]);
  const test = async (user: string) =>
    show((await call<{ steps: Step[] }>('POST', '/v1/ldap/test', { user })).steps);
  return (
    <div class="mend">
      <Ask label={t.person} filled={usePerson().login} word={t.test} send={test} />
      <div role="status">
        {steps.map((one) => (
          <p>
            <State state={one.ok ? 'ok' : 'failing'} word={one.step} />{' '}
            {plain(`${one.detail} ${one.remedy}`)}
          </p>
        ))}
      </div>
    </div>
  );
}
