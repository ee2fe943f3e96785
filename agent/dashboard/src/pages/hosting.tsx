/** The owner's side of hosting: the offer and the tenants. */
import { useState } from 'preact/hooks';
import { call, path } from '../api';
import { bytes, language } from '../i18n';
import { begin } from '../jobs';
import { useOnce } from '../live';
import { plain } from '../plain';
import { link } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { HostingStatus, OfferedApps, Quota, TenantStatus, UserInvited } from '../types';
import { ask, Await, Button, Card, Field, Fold, Mark, Page } from '../ui';
import { hosting } from './hosting.lang';
import { Bring, Form, Hosts, Terms, Usage, useHosting } from './hostingparts';
import { invite, Invited } from './inviteuser';

const UNITS: [keyof Quota, number, string][] = [
  ['memory', 2 ** 20, ' (MiB)'],
  ['millicpus', 1000, ''],
  ['disk', 2 ** 30, ' (GiB)'],
];

export function HostingPage() {
  const t = hosting();
  const live = useHosting();
  return (
    <Page title={t.title} lead={t.lead}>
      <div class="grid">
        <Await live={live}>
          {(status) => (
            <>
              <Offer status={status} reload={live.reload} />
              {status.tenants.map((tenant) => (
                <Tenant key={tenant.login} tenant={tenant} />
              ))}
            </>
          )}
        </Await>
        <Card title={t.hosts} wide>
          <Hosts />
        </Card>
        {useMay('operator') && (
          <Fold title={t.bring}>
            <Bring />
          </Fold>
        )}
      </div>
    </Page>
  );
}

function QuotaFields({ name, label, quota }: { name: string; label: string; quota: Quota }) {
  return (
    <div role="group" aria-label={label}>
      <h3>{label}</h3>
      <div class="quota">
        {UNITS.map(([key, size, unit]) => (
          <Field key={key} label={hosting()[key] + unit}>
            <input
              name={`${name}.${key}`}
              type="number"
              min={0}
              step="any"
              required
              defaultValue={String(quota[key] / size)}
            />
          </Field>
        ))}
      </div>
    </div>
  );
}

const quotaIn = (given: FormData, name: string) =>
  Object.fromEntries(
    UNITS.map(([key, size]) => [key, Math.round(Number(given.get(`${name}.${key}`)) * size)]),
  );

function Offer({ status, reload }: { status: HostingStatus; reload: () => Promise<void> }) {
  const t = hosting();
  const admin = useMay('admin');
  const [invited, setInvited] = useState<UserInvited>();
  const change = (body: object) => call('POST', '/v1/hosting/offer', body).then(reload);
  const send = (given: FormData) =>
    change({
      open: true,
      each: quotaIn(given, 'each'),
      total: quotaIn(given, 'total'),
      compose: given.has('compose'),
    });
  return (
    <Card
      title={t.offer}
      wide
      more={<span class="chip">{status.open ? `${t.places}: ${status.places}` : t.off}</span>}
    >
      <div class="flow narrow">
        {status.problem && (
          <p class="app-warning">
            <Mark state="warning" /> {said(status.problem, status.problem_said)}
          </p>
        )}
        <p class="dim">
          {t.who} {t.trust}
        </p>
        {admin && (
          <Form action={status.open ? t.save : t.open} send={send}>
            <QuotaFields name="each" label={t.each} quota={status.each} />
            <QuotaFields name="total" label={t.total} quota={status.total} />
            <label class="tick field">
              <input type="checkbox" name="compose" defaultChecked={status.compose} />
              {t.compose}
            </label>
          </Form>
        )}
        <Fitting key={`${status.each.memory} ${status.each.disk}`} />
        {admin && status.open && (
          <div class="row">
            <Button onClick={async () => setInvited(await invite({ role: 'tenant' }))}>
              {t.invite}
            </Button>
            <Button onClick={() => change({ open: false })}>{t.close}</Button>
          </div>
        )}
        {invited && <Invited invited={invited} />}
      </div>
    </Card>
  );
}

function Fitting() {
  const t = hosting();
  return (
    <Await live={useOnce<OfferedApps>(`/v1/hosting/apps?lang=${language()}`)}>
      {({ apps }) => (
        <>
          <h3>{t.fitting}</h3>
          <p>
            {apps
              .filter((app) => app.fits)
              .map((app) => plain(app.title))
              .join(', ') || t.none}
          </p>
          <details>
            <summary>{t.tooLarge}</summary>
            <ul>
              {apps
                .filter((app) => !app.fits)
                .map((app) => (
                  <li key={`${app.catalogue}/${app.id}`}>
                    {plain(app.title)}{' '}
                    <span class="dim">
                      {t.memory} {bytes(app.memory)} · {t.disk} {bytes(app.disk)}
                    </span>
                  </li>
                ))}
            </ul>
          </details>
        </>
      )}
    </Await>
  );
}

function Tenant({ tenant }: { tenant: TenantStatus }) {
  const t = hosting();
  const at = path`/v1/hosting/tenants/${tenant.login}`;
  const send = (given: FormData) =>
    begin('POST', at, {
      until: given.get('until') || 'none',
      note: given.get('note'),
      quota: quotaIn(given, 'quota'),
    });
  const remove = async () =>
    (await ask(plain(tenant.login), t.removeTenant, t.remove)) && begin('DELETE', at);
  return (
    <Card title={plain(tenant.login)}>
      <div class="flow">
        <Terms tenant={tenant} />
        <Usage tenant={tenant} />
        <p class="row">
          {tenant.stacks.map((name) => (
            <a key={name} href={link('stacks', 'of', name)}>
              {name}
            </a>
          ))}
        </p>
        {useMay('admin') && (
          <>
            <div class="row">
              <Button onClick={() => begin('POST', at, { suspended: !tenant.suspended })}>
                {tenant.suspended ? t.resume : t.suspend}
              </Button>
              <Button kind="danger" onClick={remove}>
                {t.remove}
              </Button>
            </div>
            <details>
              <summary>{t.terms}</summary>
              <Form action={t.save} send={send}>
                <Field label={t.until}>
                  <input type="date" name="until" defaultValue={tenant.until ?? ''} />
                </Field>
                <Field label={t.note}>
                  <input name="note" maxLength={400} defaultValue={tenant.note} />
                </Field>
                <QuotaFields name="quota" label={t.total} quota={tenant.quota} />
              </Form>
            </details>
            <details>
              <summary>{t.handOver}</summary>
              <Form
                action={t.handOver}
                send={(given) => begin('POST', `${at}/hand-over`, { to: given.get('to') })}
              >
                <Field label={t.handTo} hint={t.handHint}>
                  <input name="to" required autocapitalize="none" />
                </Field>
              </Form>
            </details>
          </>
        )}
      </div>
    </Card>
  );
}
