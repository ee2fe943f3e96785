/** What owners and tenants both see of hosting. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { call, path, Unreachable } from '../api';
import { bytes, number } from '../i18n';
import { begin, ended, notesOf } from '../jobs';
import { useLive } from '../live';
import { plain } from '../plain';
import { onwards } from '../router';
import { useMay } from '../session';
import type { HostingStatus, Job, OfferedHosts, TenantStatus } from '../types';
import { Await, Button, Facts, Field, Mark, Table, toast } from '../ui';
import { hosting } from './hosting.lang';

/** In base64 it must fit a JSON text of 1 MiB. */
const PIECE = 720 << 10;

export const useHosting = () => useLive<HostingStatus>('/v1/hosting', ['job', 'container']);

/** A form with its one button. */
export function Form({
  action,
  send,
  children,
}: {
  action: string;
  send: (given: FormData, form: HTMLFormElement) => Promise<unknown>;
  children: ComponentChildren;
}) {
  const form = useRef<HTMLFormElement>(null);
  const submit = () =>
    form.current!.reportValidity() && send(new FormData(form.current!), form.current!);
  return (
    <form ref={form} onSubmit={(event) => event.preventDefault()}>
      {children}
      <div>
        <Button kind="primary" type="submit" onClick={submit}>
          {action}
        </Button>
      </div>
    </form>
  );
}

export function Terms({ tenant }: { tenant: TenantStatus }) {
  const t = hosting();
  const told = [
    tenant.orphaned && t.orphaned,
    tenant.suspended && t.suspended,
    tenant.until && t.ends(tenant.until),
    plain(tenant.note),
  ].filter(Boolean);
  return told.length === 0 ? null : (
    <p class="app-warning">
      <Mark state="warning" /> {told.join(' ')}
    </p>
  );
}

export function Usage({
  tenant,
}: {
  tenant: TenantStatus | Pick<TenantStatus, 'quota' | 'memory_used' | 'disk_used'>;
}) {
  const t = hosting();
  const beside: [string, string][] =
    'login' in tenant
      ? [
          [t.images, t.used(bytes(tenant.images_used), bytes(tenant.image_limit))],
          [t.backupLimit, bytes(tenant.backup_limit)],
        ]
      : [];
  return (
    <Facts
      facts={[
        [t.memory, t.used(bytes(tenant.memory_used), bytes(tenant.quota.memory))],
        [t.disk, t.used(bytes(tenant.disk_used), bytes(tenant.quota.disk))],
        [t.millicpus, number(tenant.quota.millicpus / 1000, 2)],
        ...beside,
      ]}
    />
  );
}

export function Hosts() {
  const t = hosting();
  return (
    <Await live={useLive<OfferedHosts>('/v1/hosting/hosts', ['service'])}>
      {({ hosts }) =>
        hosts.length === 0 ? (
          <p>{t.noHosts}</p>
        ) : (
          <Table
            caption={t.hosts}
            rows={hosts}
            id={(host) => host.node}
            columns={[
              {
                title: t.node,
                cell: (host) => (
                  <a href={host.url} rel="noreferrer">
                    {plain(host.node)}
                  </a>
                ),
              },
              { title: t.places, cell: (host) => number(host.places) },
              { title: t.memory, cell: (host) => bytes(host.each.memory) },
              { title: t.disk, cell: (host) => bytes(host.each.disk) },
              {
                title: t.uptime,
                cell: (host) =>
                  host.uptime_percent === undefined ? '–' : `${host.uptime_percent} %`,
              },
            ]}
          />
        )
      }
    </Await>
  );
}

export function NameField() {
  const t = hosting();
  return (
    <Field label={t.name} hint={t.nameHint}>
      <input
        name="name"
        required
        maxLength={40}
        pattern="[a-z0-9][a-z0-9\-]*"
        autocapitalize="none"
      />
    </Field>
  );
}

/** Returns the name in that field, for a tenant with their prefix. */
export async function stackName(given: FormData): Promise<string> {
  const { tenants } = await call<HostingStatus>('POST', '/v1/hosting/enrol', {});
  const [prefix, name] = [tenants[0]?.prefix ?? '', given.get('name') as string];
  return name.startsWith(prefix) ? name : prefix + name;
}

/** Who can no longer open the app is too much for a toast, so it stays until it is dismissed. */
function keepNotes(job: Job) {
  const notes = notesOf(job).join(' ');
  if (notes) toast(notes, 'bad');
}

/** Sends it again for two minutes if the connection breaks: its offset makes that safe. */
async function sendPiece(name: string, piece: { offset: number; content: string }) {
  for (let until: number | undefined; ; ) {
    try {
      return await call('POST', path`/v1/stacks/${name}/import/upload`, piece);
    } catch (error) {
      until ??= Date.now() + 120_000;
      if (!(error instanceof Unreachable) || Date.now() > until) throw error;
      await new Promise((again) => setTimeout(again, 3000));
    }
  }
}

/** Uploads an app that was downloaded from another node. */
export function Bring() {
  const t = hosting();
  const admin = useMay('admin');
  const [sent, setSent] = useState<number>();
  const send = async (given: FormData) => {
    const [file, go] = [given.get('file') as File, onwards()];
    const name = await stackName(given);
    for (let offset = 0; offset < file.size; offset += PIECE) {
      setSent(offset / file.size);
      const piece = new Uint8Array(await file.slice(offset, offset + PIECE).arrayBuffer());
      const content = btoa(Array.from(piece, (byte) => String.fromCharCode(byte)).join(''));
      await sendPiece(name, { offset, content });
    }
    const lines = String(given.get('answers') ?? '').matchAll(/^(\w+)=(.*)$/gm);
    const values = Object.fromEntries(Array.from(lines, (line) => line.slice(1)));
    const job = await begin('POST', path`/v1/stacks/${name}/import`, {
      take_over: given.has('take_over'),
      values,
    });
    ended(job).then(keepNotes, () => {});
    go('stacks', 'of', name);
  };
  return (
    <Form action={t.bring} send={(given) => send(given).finally(() => setSent(undefined))}>
      <Field label={t.file}>
        <input type="file" name="file" accept=".zip" required />
      </Field>
      <NameField />
      {admin && (
        <label class="tick field">
          <input type="checkbox" name="take_over" />
          {t.takeOver}
        </label>
      )}
      {!admin && (
        <details class="field">
          <summary>{t.answers}</summary>
          <Field label={t.answers} hint={t.answersHint}>
            <textarea name="answers" rows={2} spellcheck={false} autocapitalize="none" />
          </Field>
        </details>
      )}
      {sent !== undefined && <progress aria-label={t.bring} value={sent} />}
    </Form>
  );
}
