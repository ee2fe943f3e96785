/** The guide for a new box. It stores no progress: each step is derived from what works now. */
import { useEffect, useState } from 'preact/hooks';
import offSite from 'rooms:backups.tsx';
import ofModules from 'rooms:start.tsx';
import { ofModule, useLive } from '../live';
import { plain } from '../plain';
import { useOpens, useOwnUrl, usePoll } from '../probe';
import type { Step } from '../rooms';
import { link } from '../router';
import { useMay } from '../session';
import type { Module, NetworkStatus, User, UserInvited } from '../types';
import { Await, Button, Empty, Icon, Page, State } from '../ui';
import { Way } from '../ui/way';
import { AlertsForm, useAlerts } from './alerts';
import { alerts } from './alerts.lang';
import { invite, Invited } from './inviteuser';
import { Entrance, useInstalled } from './myapps';
import { Reachability } from './neighbours';
import { GUIDE } from './overview';
import { SheetCard, useVerdicts } from './recovery';
import { RecoveryCodeCard } from './recoverycode';
import { start } from './start.lang';

export function Start() {
  const t = start();
  const live = useLive<{ modules: Module[] }>('/v1/modules', ['module']);
  return useMay('admin') ? (
    <Await live={live} title={t.title}>
      {({ modules }) => <Guide modules={modules} />}
    </Await>
  ) : (
    <Page title={t.title}>
      <Empty title={t.admins} />
    </Page>
  );
}

function Guide({ modules }: { modules: Module[] }) {
  const t = start();
  const recipients = useAlerts();
  // The same hooks in the same order each time: the list is made by the build.
  const steps = [
    ...Object.values(ofModules).flatMap((useSteps) => useSteps(modules)),
    useFirstApp(),
    useFamily(modules),
    {
      order: 50,
      title: alerts().title,
      done: recipients.value?.confirmed === true,
      body: <AlertsForm live={recipients} />,
    },
    useSheet(),
  ].sort((a, b) => a.order - b.order);
  const left = steps.filter((step) => !step.done);
  const dismiss = () => localStorage.removeItem(GUIDE);
  useEffect(() => void (left.length === 0 && dismiss()), [left.length]);
  return (
    <Page title={left.length === 0 ? t.ready : t.title} lead={t.lead}>
      <RecoveryCodeCard inGuide />
      <Unreachable />
      <div class="card wide guide">
        {steps.map((step, index) => (
          <details key={step.order} open={step === left[0]}>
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
        <p>
          <a class="button" href={link()} onClick={dismiss}>
            {left.length === 0 ? t.toApps : t.dismiss}
          </a>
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

function useFirstApp(): Step {
  const t = start();
  const all = useInstalled().value?.installed ?? [];
  const app = all.find((one) => one.state === 'ok') ?? all[0];
  const named = app?.by_name?.startsWith('https:') ? app.by_name : undefined;
  const works = useOpens(named);
  return {
    order: 30,
    title: t.app,
    done: app?.state === 'ok' && (!named || works === true),
    body: app ? (
      <div class="row">
        <strong>{plain(app.title)}</strong> <State state={app.state} /> <Entrance app={app} />
      </div>
    ) : (
      <>
        <p>{t.appHow}</p>
        <Way to={['apps']} word={t.chooseApp} />
      </>
    ),
  };
}

function useFamily(modules: Module[]): Step {
  const t = start();
  const live = useLive<{ users: User[] }>('/v1/users');
  const [invited, setInvited] = useState<UserInvited>();
  const own = useOwnUrl(modules.some((one) => one.id === 'web' && one.phase === 'running'));
  const byName = useLive<{ trusted: boolean }>(own && '/v1/modules/web/config').value?.trusted;
  // That page has their phone install the certificate first, so it shows no warning.
  const page =
    useOpens(own) && byName && !new URL(own!).port
      ? `http://${new URL(own!).host}/.cloudy/visit`
      : undefined;
  usePoll(invited, live.reload);
  const separate = useInstalled().value?.installed.filter((one) => one.own_account) ?? [];
  return {
    order: 40,
    title: t.family,
    done: (live.value?.users.length ?? 0) > 1,
    body: (
      <>
        <p>{t.familyHow}</p>
        {separate.length > 0 && (
          <p>
            {t.separate} {separate.map((one) => plain(one.title)).join(', ')}.
          </p>
        )}
        {invited && <Invited invited={invited} page={page} />}
        <Button onClick={async () => setInvited(await invite({ role: 'guest' }))}>
          {t.invite}
        </Button>
      </>
    ),
  };
}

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
