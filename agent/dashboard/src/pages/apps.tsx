/** The apps that can be installed, by a form made from what each says it needs. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { common } from '../common.lang';
import { bytes, language } from '../i18n';
import { begin, ended } from '../jobs';
import { ofModule, useLive } from '../live';
import { link, type Place } from '../router';
import { useMay } from '../session';
import type { App as AppDetail, AppSummary as App, Catalogue, Stack, UsbDisk } from '../types';
import { ask, Await, Back, Button, Card, Empty, Facts, Field, Page, Search, toast } from '../ui';
import { AppIcon } from './appicon';
import { apps } from './apps.lang';
import { Schedules } from './backups';
import { Install } from './install';
import { Night, Nights } from './nights';
import { Safe } from './safe';

export function Apps({ place }: { place: Place }) {
  const t = apps();
  const [, tab = 'shelf', catalogue, id] = place.parts;
  const admin = useMay('admin');
  if (tab === 'of' && catalogue && id) return <One catalogue={catalogue} id={id} />;
  if (tab === 'backups' && catalogue) {
    return id ? (
      <Night key={id} stack={catalogue} id={id} folder={place.parts.slice(4)} />
    ) : (
      <Nights key={catalogue} stack={catalogue} />
    );
  }
  if (tab === 'backups') return <Safe />;
  if (tab === 'schedules') {
    return (
      <>
        <Back to={['apps', 'backups']}>{t.backups}</Back>
        <Page title={t.backups}>
          <Schedules />
        </Page>
      </>
    );
  }
  return (
    <Page title={t.title} lead={t.lead}>
      {tab === 'catalogues' && admin ? <Catalogues /> : <Shelf />}
    </Page>
  );
}

const PAGE = 60;

/** All apps, a screen or two at a time: a store may have a thousand. */
function Shelf() {
  const [wanted, setWanted] = useState('');
  const [words, setWords] = useState('');
  const [pages, setPages] = useState(1);
  useEffect(() => {
    const timer = setTimeout(() => {
      setWords(wanted.trim());
      setPages(1);
    }, 200);
    return () => clearTimeout(timer);
  }, [wanted]);
  return (
    <>
      <Search label={common().search} words={wanted} change={setWanted} />
      {Array.from({ length: pages }, (_, page) => (
        <Tiles
          key={`${page} ${words}`}
          words={words}
          from={page * PAGE}
          more={page === pages - 1 ? () => setPages(pages + 1) : undefined}
        />
      ))}
    </>
  );
}

function Tiles({
  words,
  from,
  more,
}: {
  words: string;
  from: number;
  more: (() => void) | undefined;
}) {
  const t = apps();
  const search = words && path`&q=${words}`;
  const live = useLive<{ apps: App[]; total: number }>(
    `/v1/apps?lang=${language()}&order=use&offset=${from}&limit=${PAGE}${search}`,
  );
  return (
    <Await live={live}>
      {(found) => {
        const left = found.total - from - found.apps.length;
        return found.total === 0 ? (
          <Empty title={t.none} />
        ) : (
          <>
            <ul class="tiles">
              {found.apps.map((app) => (
                <li class="tile" key={`${app.catalogue}/${app.id}`}>
                  <div class="row">
                    <AppIcon app={app} />
                    <a class="tile-name" href={link('apps', 'of', app.catalogue, app.id)}>
                      {app.title}
                    </a>
                  </div>
                  <p>{app.tagline}</p>
                  <p class="meta">
                    {app.catalogue === 'usb' && <span class="chip good">{t.onStick}</span>}
                    <span class="chip">{t.categories[app.category] ?? app.category}</span>
                    <span>{t.memory(bytes(app.memory))}</span>
                    <span>{t.disk(bytes(app.disk))}</span>
                    {!app.fits && <span class="chip">{t.unfit}</span>}
                  </p>
                </li>
              ))}
            </ul>
            {more && left > 0 && <Button onClick={more}>{t.more(left)}</Button>}
          </>
        );
      }}
    </Await>
  );
}

function One({ catalogue, id }: { catalogue: string; id: string }) {
  const t = apps();
  const operator = useMay('operator');
  const live = useLive<AppDetail>(
    path`/v1/apps/${id}?catalogue=${catalogue}&lang=${language()}`,
    ofModule('web'),
  );
  return (
    <>
      <Back to={['apps']}>{t.back}</Back>
      <Await live={live} title={id}>
        {(app) => (
          <Page picture={<AppIcon app={app} size="l" />} title={app.title} lead={app.tagline}>
            <div class="grid">
              {operator && <Install app={app} catalogue={catalogue} />}
              <Card title={t.about}>
                <p class="prose">{app.description}</p>
                <Facts
                  facts={[
                    [t.version, app.version],
                    [t.licence, app.licence],
                    [t.needs, `${t.memory(bytes(app.memory))}, ${t.disk(bytes(app.disk))}`],
                    [t.announces, app.announces.map((one) => one.type).join(', ') || '–'],
                  ]}
                />
                {app.homepage?.startsWith('https://') && (
                  <a href={app.homepage} target="_blank" rel="noopener noreferrer">
                    {t.homepage}
                  </a>
                )}
              </Card>
              <InstalledAs app={app} />
              {operator && catalogue !== 'usb' && <Carry app={app} />}
            </div>
          </Page>
        )}
      </Await>
    </>
  );
}

/** The stacks that came of an app; nothing if there is none, or no engine to ask. */
function InstalledAs({ app }: { app: AppDetail }) {
  const t = apps();
  const live = useLive<{ stacks: Stack[] }>('/v1/stacks', ['job']);
  const found = (live.value?.stacks ?? []).filter(
    (stack) => stack.app?.id === app.id && stack.app.catalogue === app.catalogue,
  );
  if (found.length === 0) return null;
  return (
    <Card title={t.installedAs}>
      <ul class="list">
        {found.map((stack) => (
          <li key={stack.name}>
            <a class="grow" href={link('stacks', 'of', stack.name)}>
              {stack.name}
            </a>
            <span>{stack.app!.version}</span>
            {stack.app!.newest && <span class="chip">{t.available(stack.app!.newest)}</span>}
          </li>
        ))}
      </ul>
    </Card>
  );
}

/** Copies an app to a stick, where one is plugged in. */
function Carry({ app }: { app: AppDetail }) {
  const t = apps();
  const disks = useLive<{ disks: UsbDisk[] }>('/v1/disks').value?.disks ?? [];
  const carry = async (to: string) => {
    const job = await ended(
      await begin('POST', path`/v1/apps/${app.id}/carry`, { catalogue: app.catalogue, to }),
    );
    if (job.state === 'done') toast(t.carried);
  };
  return (
    <Card title={t.carry} wide>
      <p class="dim">{t.carryHow}</p>
      <div class="row spaced">
        {disks.map((disk) => (
          <Button key={disk.folder} icon="disk" onClick={() => carry(disk.folder)}>
            {t.carryTo(disk.name)}
          </Button>
        ))}
      </div>
    </Card>
  );
}

function Catalogues() {
  const t = apps();
  const live = useLive<{ catalogues: Catalogue[] }>('/v1/catalogues', ['job']);
  const source = useRef<HTMLInputElement>(null);
  const add = async () => {
    if (source.current!.reportValidity()) {
      await begin('POST', '/v1/catalogues', { source: source.current!.value });
    }
  };
  const forget = async (name: string) => {
    if (await ask(t.forget, t.forgetLoses(name), t.forget)) {
      await call('DELETE', path`/v1/catalogues/${name}`);
      await live.reload();
    }
  };
  return (
    <Card title={t.catalogues} wide>
      <Await live={live}>
        {({ catalogues }) =>
          catalogues.length === 0 ? (
            <Empty title={t.noCatalogues} />
          ) : (
            <ul class="list">
              {catalogues.map((one) => (
                <li key={one.name}>
                  <span class="grow">
                    <strong>{one.name}</strong>{' '}
                    <span class="dim">
                      {one.source}, {one.apps}
                    </span>
                  </span>
                  <Button onClick={() => begin('POST', path`/v1/catalogues/${one.name}/refresh`)}>
                    {t.refresh}
                  </Button>
                  <Button kind="danger" onClick={() => forget(one.name)}>
                    {t.forget}
                  </Button>
                </li>
              ))}
            </ul>
          )
        }
      </Await>
      <Field label={t.source}>
        <input ref={source} type="url" required />
      </Field>
      <Button onClick={add}>{t.add}</Button>
    </Card>
  );
}
