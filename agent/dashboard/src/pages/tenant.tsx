/** A tenant's pages: their apps, their quota, and what they can install. */
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { call, path } from '../api';
import { bytes, language } from '../i18n';
import { begin, TroubleHere } from '../jobs';
import { follow, unfollow, useOnce } from '../live';
import { plain } from '../plain';
import { link, onwards } from '../router';
import type { App, AppSummary, HostingStatus } from '../types';
import { ask, Await, Back, BelowHead, Button, Card, Field, Fold, Page, toast, wordOf } from '../ui';
import { Picture } from '../ui/tile';
import { AppControl, AppWarnings, filledIn } from './appform';
import { create } from './creation';
import { AppIcon } from './appicon';
import { hosting } from './hosting.lang';
import { Bring, Form, Hosts, NameField, stackName, Terms, Usage, useHosting } from './hostingparts';
import { useInstalled } from './myapps';
import { people } from './people.lang';
import { Backups, TenantApp } from './tenantapp';

export function TenantPages({ parts, sites }: { parts: string[]; sites: ComponentChildren }) {
  const live = useHosting();
  useEffect(() => {
    follow();
    return unfollow;
  }, []);
  const [page, , name, id] = parts;
  const tenant = live.value?.tenants[0];
  return (
    <BelowHead.Provider
      value={
        <>
          {tenant && <Terms tenant={tenant} />}
          <TroubleHere />
        </>
      }
    >
      {name && <Back to={[]}>{people().myApps}</Back>}
      {page === 'apps' && name && id ? (
        <Install catalogue={name} id={id} />
      ) : page === 'stacks' && name ? (
        <TenantApp key={name} name={name} />
      ) : (
        <Await live={live}>
          {(status) => <Home status={status} sites={sites} reload={live.reload} />}
        </Await>
      )}
    </BelowHead.Provider>
  );
}

function Home({
  status,
  sites,
  reload,
}: {
  status: HostingStatus;
  sites: ComponentChildren;
  reload: () => Promise<void>;
}) {
  const t = hosting();
  const giveUp = async () => {
    if (!(await ask(t.giveUp, t.giveUpLoses, t.giveUp))) return;
    await call('POST', '/v1/hosting/leave', { delete_backups: true });
    toast(t.gaveUp);
    await reload();
  };
  const share =
    status.tenants[0] ??
    (status.open && status.places > 0 && { quota: status.each, memory_used: 0, disk_used: 0 });
  return (
    <Page title={people().myApps} lead={t.trust}>
      <Await live={useInstalled()}>
        {({ installed }) => (
          <ul class="apps">
            {installed.map((app) => (
              <li key={app.name} class={app.state === 'ok' ? '' : 'off'}>
                <a href={link('stacks', 'of', app.name)}>
                  <Picture name={app.name} title={plain(app.title)} src={app.icon} />
                  {plain(app.title)}
                  {app.state !== 'ok' && <small>{wordOf(app.state)}</small>}
                </a>
              </li>
            ))}
          </ul>
        )}
      </Await>
      <div class="grid spaced">
        <Card title={t.share} wide>
          {share ? <Usage tenant={share} /> : <p>{t.off}</p>}
        </Card>
        {share && (
          <>
            <Catalogue memory={share.quota.memory - share.memory_used} />
            <Fold title={t.bring}>
              <Bring />
            </Fold>
            {status.compose && (
              <Fold title={t.composeFile}>
                <OwnFile existing={status.tenants[0]?.stacks ?? []} />
              </Fold>
            )}
            <Fold title={t.backups}>
              <Backups />
            </Fold>
          </>
        )}
        <Fold title={t.sites}>{sites}</Fold>
        <Fold title={t.hosts}>
          <Hosts />
        </Fold>
        {status.tenants[0] && (
          <Fold title={t.giveUp}>
            <p class="dim">{t.giveUpHow}</p>
            <div class="row spaced">
              <Button kind="danger" disabled={status.tenants[0].stacks.length > 0} onClick={giveUp}>
                {t.giveUp}
              </Button>
            </div>
          </Fold>
        )}
      </div>
    </Page>
  );
}

function Catalogue({ memory }: { memory: number }) {
  const t = hosting();
  const live = useOnce<{ apps: AppSummary[] }>(`/v1/apps?order=use&lang=${language()}`);
  const fitting = live.value?.apps.filter((app) => app.fits && app.memory <= memory);
  return (
    <Card title={t.add} wide>
      <Await live={{ ...live, value: fitting }}>
        {(apps) =>
          apps.length === 0 ? (
            <p>{t.noneFits}</p>
          ) : (
            <ul class="list">
              {apps.map((app) => (
                <li key={`${app.catalogue}/${app.id}`}>
                  <AppIcon app={app} size="s" />
                  <span class="grow">
                    <a href={link('apps', 'of', app.catalogue, app.id)}>
                      <strong>{plain(app.title)}</strong>
                    </a>
                    <br />
                    <span class="dim">
                      {plain(app.tagline)} · {bytes(app.memory)}
                    </span>
                  </span>
                </li>
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  );
}

function Install({ catalogue, id }: { catalogue: string; id: string }) {
  const t = hosting();
  const live = useOnce<App>(path`/v1/apps/${id}?catalogue=${catalogue}&lang=${language()}`);
  // The node chooses a tenant's ports.
  const fields = live.value?.fields.filter((field) => field.type !== 'port') ?? [];
  const send = async (_: FormData, form: HTMLFormElement) => {
    const go = onwards();
    const job = await create(path`/v1/apps/${id}/install`, {
      catalogue,
      values: filledIn(form, fields),
    });
    if (job) go('stacks', 'of', job.object);
  };
  return (
    <Await live={live}>
      {(app) => (
        <Page title={plain(app.title)} lead={plain(app.description)}>
          <div class="flow narrow">
            <AppWarnings warnings={app.warnings} />
            <p class="dim">{t.trust}</p>
            <Form action={t.install} send={send}>
              {fields.map((field) => (
                <AppControl key={field.name} field={field} />
              ))}
            </Form>
          </div>
        </Page>
      )}
    </Await>
  );
}

/** Creates a stack, or updates the one of that name. */
function OwnFile({ existing }: { existing: string[] }) {
  const t = hosting();
  const send = async (given: FormData) => {
    const go = onwards();
    const [name, files] = [await stackName(given), { 'compose.yaml': given.get('text') }];
    await (existing.includes(name)
      ? begin('PUT', path`/v1/stacks/${name}`, { files })
      : begin('POST', '/v1/stacks', { name, files }));
    go('stacks', 'of', name);
  };
  return (
    <Form action={t.start} send={send}>
      <NameField />
      <Field label="compose.yaml">
        <textarea name="text" rows={12} required spellcheck={false} autocapitalize="none" />
      </Field>
    </Form>
  );
}
