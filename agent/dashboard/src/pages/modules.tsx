/** The services that this node manages, and how each is set. */
import type { ComponentType } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import rooms from 'rooms:index.ts';
import { call, get, path } from '../api';
import { language, number } from '../i18n';
import { ofModule, useLive } from '../live';
import { evidence, plain } from '../plain';
import { link, type Place } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Module, RefusedPlugin } from '../types';
import {
  Ago,
  ask,
  Await,
  Back,
  Button,
  Card,
  Empty,
  Facts,
  Failure,
  Fold,
  Page,
  State,
  toast,
} from '../ui';
import { differences, type Json, type Schema, SchemaFields } from '../ui/schema';
import { modules } from './modules.lang';
import { care, MissingPackages, usePackages } from './needs';
import { needs } from './needs.lang';
import { parted } from './questions';

type Config = { [key: string]: Json };

export function Modules({ place }: { place: Place }) {
  const id = place.parts[1];
  return id ? <One id={id} key={id} below={place.parts.length > 2} /> : <All />;
}

export function titleOf(module: Module): string {
  return module.title[language()] ?? module.id;
}

function All() {
  const t = modules();
  const live = useLive<{ modules: Module[]; refused_plugins: RefusedPlugin[] }>('/v1/modules', [
    'module',
  ]);
  return (
    <Page title={t.title} lead={t.lead}>
      <Await live={live}>
        {(found) => (
          <>
            <ul class="tiles">
              {found.modules.map((module) => (
                <li class="tile" key={module.id}>
                  <div class="tile-head">
                    <a class="tile-name" href={link('modules', module.id)}>
                      {titleOf(module)}
                    </a>
                    {module.enabled ? (
                      <State state={module.health} />
                    ) : (
                      <State state="off" word={t.off} />
                    )}
                  </div>
                  <p class="dim">{module.summary[language()] ?? ''}</p>
                  {module.enabled && <p>{evidence(module.evidence, module.evidence_said)}</p>}
                  <div class="row">
                    <a
                      class="button"
                      href={link('modules', module.id)}
                      aria-label={`${module.enabled ? t.manage : t.turnOn}: ${titleOf(module)}`}
                    >
                      {module.enabled ? t.manage : t.turnOn}
                    </a>
                  </div>
                </li>
              ))}
            </ul>
            {found.refused_plugins.length > 0 && (
              <Card title={t.plugins}>
                <Facts
                  facts={found.refused_plugins.map((one) => [
                    one.file,
                    said(one.reason, one.reason_said),
                  ])}
                />
              </Card>
            )}
          </>
        )}
      </Await>
    </Page>
  );
}

/** `below` is a page below the module's own, such as that of a device: it has the panel alone. */
function One({ id, below }: { id: string; below: boolean }) {
  const t = modules();
  const live = useLive<Module>(path`/v1/modules/${id}`, ofModule(id));
  const page = Object.hasOwn(rooms, id) ? rooms[id]!.page : undefined;
  const deep = below && live.value?.phase === 'running';
  const operator = useMay('operator');
  // A panel stays through a failed probe, with what was chosen and typed in it.
  const served = useRef('');
  if (live.value?.phase !== 'running') served.current = '';
  else if (live.value.serving) served.current = id;
  return (
    <>
      {!page && <Back to={['modules']}>{t.back}</Back>}
      <Await live={live} title={page?.title() ?? id}>
        {(module) => (
          <Page title={page?.title() ?? titleOf(module)} lead={module.summary[language()]}>
            <div class="grid">
              {module.enabled && !deep && module.health === 'failing' && (
                <Status module={module} reload={live.reload} />
              )}
              {module.phase === 'running' && (served.current === id || rooms[id]?.alone) && (
                <Panel id={id} />
              )}
              {module.enabled && !deep && module.health !== 'failing' && (
                <Status module={module} reload={live.reload} />
              )}
              {operator && !deep && <Settings module={module} reload={live.reload} />}
              {operator && module.enabled && !deep && <Log id={id} />}
            </div>
          </Page>
        )}
      </Await>
    </>
  );
}

function Panel({ id }: { id: string }) {
  const [View, set] = useState<ComponentType>();
  useEffect(() => {
    const load = Object.hasOwn(rooms, id)
      ? rooms[id]!.panel
      : () => import('../plugin').then(({ pageOf }) => pageOf(id));
    void load().then((panel) => set(() => panel));
  }, [id]);
  return View ? <View /> : null;
}

function Deeds({ module, reload }: { module: Module; reload: () => Promise<void> }) {
  const t = modules();
  const admin = useMay('admin');
  const run = async (deed: string) => {
    await call('POST', path`/v1/modules/${module.id}/${deed}`, {});
    await reload();
  };
  const turnOff = async () => {
    if (!(await ask(t.turnOff, t.turnOffLoses(titleOf(module)), t.turnOff))) return;
    // Who may not change settings stops it until the node starts again.
    if (!admin) return run('stop');
    const config = await get<Config>(path`/v1/modules/${module.id}/config`);
    await call('PUT', path`/v1/modules/${module.id}/config`, { ...config, enabled: false });
    await reload();
  };
  return module.phase === 'stopped' ? (
    <Button kind="primary" onClick={() => run('start')}>
      {t.start}
    </Button>
  ) : (
    <>
      <Button onClick={() => run('restart')}>{t.restart}</Button>
      <Button kind="danger" onClick={turnOff}>
        {t.turnOff}
      </Button>
    </>
  );
}

function Status({ module, reload }: { module: Module; reload: () => Promise<void> }) {
  const t = modules();
  const operator = useMay('operator');
  const admin = useMay('admin');
  const packages = usePackages(module.id, operator && module.health === 'failing');
  const install = async () => {
    await care(path`packages/${module.id}`);
    await call('POST', path`/v1/modules/${module.id}/restart`, {});
    await Promise.all([packages.reload(), reload()]);
  };
  return (
    <Card
      title={t.status}
      wide
      more={module.enabled ? <State state={module.health} /> : <State state="off" word={t.off} />}
    >
      <p class="wrap">{evidence(module.evidence, module.evidence_said)}</p>
      {packages.value && packages.value.missing.length > 0 && (
        <MissingPackages packages={packages.value}>
          {admin && packages.value.installable && (
            <Button kind="primary" onClick={install}>
              {needs().install}
            </Button>
          )}
        </MissingPackages>
      )}
      <Facts facts={[[t.since, <Ago time={module.since} />]]} />
      <details>
        <summary>{t.figures}</summary>
        <Facts
          facts={[
            ...Object.entries(module.facts ?? {}),
            ...Object.entries(module.metrics ?? {}).map(([name, value]): [string, string] => [
              name,
              number(value, 2),
            ]),
          ]}
        />
      </details>
      {operator && (
        <div class="row spaced">
          <Deeds module={module} reload={reload} />
        </div>
      )}
    </Card>
  );
}

function Log({ id }: { id: string }) {
  return (
    <Fold title={modules().log}>
      <Lines id={id} />
    </Fold>
  );
}

function Lines({ id }: { id: string }) {
  const t = modules();
  const live = useLive<{ lines: string[] }>(path`/v1/modules/${id}/logs`, ofModule(id));
  return (
    <Await live={live}>
      {({ lines }) =>
        lines.length === 0 ? (
          <Empty title={t.logNone} />
        ) : (
          <pre class="log" tabIndex={0}>
            {lines.map(plain).join('\n')}
          </pre>
        )
      }
    </Await>
  );
}

function Settings({ module, reload }: { module: Module; reload: () => Promise<void> }) {
  const t = modules();
  const { id, enabled } = module;
  const schema = useLive<Schema>(path`/v1/modules/${id}/schema`);
  const config = useLive<Config>(path`/v1/modules/${id}/config`, ofModule(id));
  const admin = useMay('admin');
  // Here, because the form is made anew with each save.
  const [unfolded, unfold] = useState(false);
  const done = async () => {
    await Promise.all([reload(), config.reload()]);
  };
  const form = (
    <>
      {!admin && <p class="dim">{t.mayNot}</p>}
      <Await live={schema}>
        {(schema) => (
          <Await live={config}>
            {(config) => (
              <SettingsForm
                key={JSON.stringify(config)}
                id={id}
                schema={schema}
                config={config}
                mayChange={admin}
                done={done}
                unfolded={unfolded}
                unfold={unfold}
              />
            )}
          </Await>
        )}
      </Await>
    </>
  );
  // Of what runs, people want to see what it does.
  return enabled ? (
    <Fold title={t.settings}>{form}</Fold>
  ) : (
    <Card title={t.questions} wide>
      {form}
    </Card>
  );
}

function SettingsForm({
  id,
  schema,
  config,
  mayChange,
  done,
  unfolded,
  unfold,
}: {
  id: string;
  schema: Schema;
  config: Config;
  mayChange: boolean;
  done: () => Promise<void>;
  unfolded: boolean;
  unfold: (open: boolean) => void;
}) {
  const t = modules();
  const form = useRef<HTMLFormElement>(null);
  const advanced = useRef<HTMLDetailsElement>(null);
  const [value, setValue] = useState(config);
  const [error, setError] = useState<unknown>();
  const changes = differences(config, value);
  const [first, rest] = parted(id, schema);
  const packages = usePackages(id, config.enabled !== true);
  const lacks =
    value.run !== 'external' && value.run !== 'container' && packages.value?.missing.length
      ? packages.value
      : undefined;
  const save = async () => {
    if (!form.current!.reportValidity()) return;
    const wanted = Object.fromEntries(Object.entries(value).filter(([, one]) => one !== null));
    setError(undefined);
    try {
      if (lacks?.installable) await care(path`packages/${id}`).then(packages.reload);
      await call('PUT', path`/v1/modules/${id}/config`, { ...wanted, enabled: true });
    } catch (refusal) {
      setError(refusal);
      return;
    }
    // What is changed from now on must not be taken for what was before.
    await done();
    toast(t.applied);
  };
  return (
    <form
      class="schema"
      ref={form}
      onSubmit={(event) => event.preventDefault()}
      // A browser says what is wrong only of what it can show.
      onInvalidCapture={(event) => {
        if (advanced.current?.contains(event.target as Node)) advanced.current.open = true;
      }}
    >
      {lacks && <MissingPackages packages={lacks} />}
      <fieldset class="bare first" disabled={!mayChange}>
        <SchemaFields schema={first} value={value} change={setValue} />
      </fieldset>
      <details ref={advanced} open={unfolded} onToggle={(it) => unfold(it.currentTarget.open)}>
        <summary>{t.advanced}</summary>
        <fieldset class="bare" disabled={!mayChange}>
          <SchemaFields schema={rest} value={value} change={setValue} />
        </fieldset>
      </details>
      {changes.length > 0 && (
        <details>
          <summary>{t.changes(changes.length)}</summary>
          <pre class="log" tabIndex={0}>
            {changes.map(({ path, before, after }) => (
              <>
                <span class="removed">{`- ${path}: ${show(before)}\n`}</span>
                <span class="added">{`+ ${path}: ${show(after)}\n`}</span>
              </>
            ))}
          </pre>
        </details>
      )}
      {error !== undefined && <Failure error={error} />}
      {mayChange && (
        <div class="row spaced">
          <Button
            type="submit"
            kind="primary"
            disabled={config.enabled === true && changes.length === 0}
            onClick={save}
          >
            {config.enabled === true
              ? t.save
              : lacks?.installable
                ? needs().installAndTurnOn
                : t.turnOn}
          </Button>
        </div>
      )}
    </form>
  );
}

function show(value: Json | undefined): string {
  return value === undefined || value === null ? modules().empty : JSON.stringify(value);
}
