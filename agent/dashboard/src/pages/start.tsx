/** The guide for a new box. It stores no progress: each step is derived from what works now. */
import { useEffect } from 'preact/hooks';
import offSite from 'rooms:backups.tsx';
import ofModules from 'rooms:start.tsx';
import { call } from '../api';
import { begin, ended } from '../jobs';
import { ofModule, useLive } from '../live';
import type { Step } from '../rooms';
import { link, onwards, type Place } from '../router';
import { useMay } from '../session';
import type { BackupVerdict, GuideState, Module, NetworkStatus } from '../types';
import { Await, Button, Empty, Icon, Page } from '../ui';
import { Way } from '../ui/way';
import { AlertsForm, useAlerts } from './alerts';
import { alerts } from './alerts.lang';
import { useFamily } from './family';
import { useFirstApp } from './firstapp';
import { useInstalled } from './myapps';
import { Reachability } from './neighbours';
import { nightly } from './nightly.lang';
import { SheetCard, useVerdicts } from './recovery';
import { RecoveryCodeCard } from './recoverycode';
import { start } from './start.lang';

export function Start({ place }: { place: Place }) {
  const t = start();
  const live = useLive<{ modules: Module[] }>('/v1/modules', ['module']);
  return useMay('admin') ? (
    <Await live={live} title={t.title}>
      {({ modules }) => <Guide modules={modules} asked={place.parts[1]} />}
    </Await>
  ) : (
    <Page title={t.title}>
      <Empty title={t.admins} />
    </Page>
  );
}

function Guide({ modules, asked }: { modules: Module[]; asked: string | undefined }) {
  const t = start();
  const recipients = useAlerts();
  // The same hooks in the same order each time: the list is made by the build.
  const steps = [
    ...Object.values(ofModules).flatMap((useSteps) => useSteps(modules)),
    useFirstApp(),
    useFamily(modules),
    useBackedUp(),
    {
      order: 50,
      title: alerts().title,
      done: recipients.value?.confirmed === true,
      body: <AlertsForm live={recipients} />,
    },
    useSheet(),
  ].sort((a, b) => a.order - b.order);
  const left = steps.filter((step) => !step.done);
  const linked = asked ? steps.find((step) => step.name === asked) : undefined;
  useEffect(() => linked && document.querySelector('.guide > [open]')?.scrollIntoView(), [asked]);
  const guide = useLive<GuideState>('/v1/guide');
  const isOpen = guide.value?.open === true;
  const close = () => call('PUT', '/v1/guide', { open: false });
  const isOver = isOpen && left.length === 0;
  // If that fails, the next visit closes it.
  useEffect(() => void (isOver && close().then(guide.reload, () => {})), [isOver]);
  const dismiss = async () => {
    const go = onwards();
    await close();
    go();
  };
  return (
    <Page title={left.length === 0 ? t.ready : t.title} lead={t.lead}>
      <RecoveryCodeCard inGuide />
      <Unreachable />
      <div class="card wide guide">
        {steps.map((step, index) => (
          <details key={step.order} open={step === (linked ?? left[0])}>
            <summary>
              <span
                class={step.done ? 'number proved' : 'number'}
                role="img"
                aria-label={step.done ? t.done : t.toDo}
              >
                {step.done ? <Icon name="check" /> : index + 1}
              </span>
              <h2>{step.title}</h2>
            </summary>
            <div class="flow">{step.body}</div>
          </details>
        ))}
        <p class="row">
          <a class="button" href={link()}>
            {t.toApps}
          </a>
          {isOpen && !isOver && (
            <Button kind="quiet" onClick={dismiss}>
              {t.dismiss}
            </Button>
          )}
        </p>
      </div>
    </Page>
  );
}

/** Nothing that involves a neighbour works before they reach this box. */
function Unreachable() {
  const status = useLive<NetworkStatus>('/v1/network', ofModule('cloudy.node')).value;
  return status?.way === 'unreachable' ? <Reachability /> : null;
}

function useBackedUp(): Step {
  const t = start();
  const hasApp = useInstalled().value?.installed.some((one) => one.state === 'ok') === true;
  const unsaved = useVerdicts().value?.stacks.filter((one) => !one.saved && isWanted(one));
  const save = async () => {
    for (const { stack } of unsaved!) await ended(await begin('POST', '/v1/backups', { stack }));
  };
  return {
    order: 45,
    title: nightly().title,
    done: hasApp && unsaved?.length === 0,
    body: (
      <>
        <p>{t.backupsHow}</p>
        <div class="row">
          {!!unsaved?.length && <Button onClick={save}>{nightly().now}</Button>}
          <Way to={['apps', 'backups']} word={nightly().all} />
        </div>
      </>
    ),
  };
}

const isWanted = ({ check }: BackupVerdict) => check.code !== 'backup-left-out';

/** It comes after the neighbour, whom the sheet names. */
function useSheet(): Step {
  const verdicts = useVerdicts();
  const places = Object.values(offSite).map((usePlace) => usePlace());
  return {
    order: 80,
    title: start().sheet,
    done: verdicts.value?.sheet_saved !== undefined,
    body: (
      <SheetCard
        verdicts={verdicts}
        offSite={() => Promise.all(places.map((one) => one.sheet()))}
      />
    ),
  };
}
