/** What is wrong here or waits for an answer, each with the button that mends it. */
import { useState } from 'preact/hooks';
import hooks from 'rooms:attention.tsx';
import { call, path } from '../api';
import { told } from '../checks';
import { common } from '../common.lang';
import { language } from '../i18n';
import { begin } from '../jobs';
import { useLive } from '../live';
import { evidence, plain } from '../plain';
import type { Line } from '../rooms';
import { link } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Announcement, Check, Installed, Module, NoticeList } from '../types';
import { ask, Button, Icon, Mark } from '../ui';
import { Way } from '../ui/way';
import { asked, Question, useChoices } from './nightly';
import { nightly } from './nightly.lang';
import { overview } from './overview.lang';
import { recovery } from './recovery.lang';
import { pressFor } from './remedies';
import { useUpdates } from './updateall';
import { useWaiting } from './waiting';

/** More than so many become "4 more". */
const FEW = 3;

export function Attention({
  node,
  apps,
  modules,
}: {
  node: string;
  apps: Installed[];
  modules: Module[];
}) {
  const t = overview();
  const operator = useMay('operator');
  const live = useLive<{ checks: Check[] }>(operator ? '/v1/doctor' : undefined, ['module', 'job']);
  const own = useLive<{ announcements: Announcement[] }>('/v1/announcements', ['service']);
  const notices = useLive<NoticeList>('/v1/notices', ['service']).value?.notices ?? [];
  const keys = useKeys();
  // The same hooks in the same order each time: the list is made by the build.
  const ofModules = Object.entries(hooks).flatMap(([id, useLines]) =>
    useLines(modules.find((one) => one.id === id)),
  );
  const [waiting, listening] = useWaiting(modules);
  const backups = useBackups();
  const updates = useUpdates();
  const [all, showAll] = useState(false);

  const found = live.value?.checks ?? [];
  const checks = found.filter((check) => check.state !== 'ok');
  const advice = checks.filter((check) => ADVICE.includes(check.code));
  // What has not been used yet is not broken.
  const idle = modules.filter((one) => one.health === 'unknown').map((one) => one.id);
  const faults = checks.filter(
    (check) =>
      ![...ADVICE, ...OWN_LINES].includes(check.code) && !idle.includes(check.seen.module ?? ''),
  );
  const newer = found.filter((check) => /^release-(old|tried)$/.test(check.code));
  // These may last for weeks: they are always shown, and hide nothing that waits for an answer.
  const gaps = faults.filter(
    (check) => check.code.startsWith('backup') && check.state === 'warning',
  );
  // A new backup would accept the loss; its own line asks first.
  const lost = found.filter((check) => check.code === 'backup-loss').map((check) => check.name);
  const lines: Line[] = [
    ...apps.flatMap((app) => ofApp(app, operator)).filter((line) => !lost.includes(line.id)),
    ...faults.filter((check) => !gaps.includes(check)).map((check) => ofCheck(check, live.reload)),
    // The checks look at modules, too, for those who may ask for them.
    ...(operator
      ? []
      : modules.filter((one) => one.enabled && one.health === 'failing').map(ofModuleIll)),
    ...(own.value?.announcements ?? [])
      .filter((one) => one.health?.state === 'failing' && !one.attributes?.container)
      .map((one) => ({
        id: one.id,
        state: 'failing',
        name: one.name,
        text: evidence(one.health?.evidence ?? '', one.health?.evidence_said),
        way: <Way to={['services', node, one.id]} word={common().details} />,
      })),
    ...keys,
    ...ofModules,
    ...waiting,
    ...backups,

    ...updates,
    ...newer.map(({ code, seen }) => ({
      id: code,
      state: 'waiting',
      name: t.newer(seen.newer ?? ''),
      text: '',
      way: <Way to={['doctor']} word={common().details} />,
    })),
  ];
  if (advice.length > 0) {
    lines.push({
      id: 'advice',
      state: 'warning',
      name: t.advice(advice.length),
      text: t.adviceHow,
      way: <Way to={['doctor']} word={t.seeAll} />,
    });
  }
  const shown = all || lines.length <= FEW + 1 ? lines : lines.slice(0, FEW);
  const leftOut = found
    .filter((check) => check.code === 'backup-left-out')
    .map((check) => check.seen.places);
  const count = found
    .find((check) => check.code === 'backups-well')
    ?.seen.stacks?.split(',').length;
  return (
    <section class="near" aria-label={t.needs}>
      {listening}
      <ul>
        {notices.map(({ node, text }) => (
          <li key={node}>
            <span class="state">
              <Icon name="bell" />
            </span>
            <p>
              {plain(text)}
              <span class="dim">{` (${plain(node)})`}</span>
            </p>
          </li>
        ))}
        {[...shown, ...gaps.map((check) => ofCheck(check, live.reload))].map((line) => (
          <li key={line.id}>
            <Mark state={line.state} />
            <p>
              {line.name}
              {line.text && (
                <span class="dim">
                  {line.name.endsWith('?') ? ' ' : ': '}
                  {line.text}
                </span>
              )}
            </p>
            {line.way}
          </li>
        ))}
        {shown !== lines && (
          <li>
            <Button kind="quiet" onClick={() => showAll(true)}>
              {t.others(lines.length - FEW)}
            </Button>
          </li>
        )}
        {lines.length + gaps.length === 0 && (live.value || !operator) && (
          <li>
            <Mark state="ok" />
            <p>{t.needsNothing}</p>
          </li>
        )}
        {count !== undefined && (
          <li>
            <Mark state="ok" />
            <p>
              <a href={link('apps', 'backups')}>{recovery().comeBack(count)}</a>
              {leftOut.length > 0 && (
                <span class="dim">. {recovery().leftOut(leftOut.join(', '))}</span>
              )}
            </p>
          </li>
        )}
      </ul>
    </section>
  );
}

/** Findings about how the node is set up, of which nothing has to be done today. */
const ADVICE = ['config-insecure', 'config-plain-ldap', 'config-open-gossip', 'ldap-unused'];

/** Findings about what has lines of its own here, with the buttons that mend it. */
const OWN_LINES = [
  'service-ill',
  'stack-ill',
  'stack-down',
  'backup-missed',
  'backups-open',
  'backups-off',
];

function ofCheck(check: Check, again: () => Promise<void>): Line {
  const { name, evidence } = told(check);
  return {
    id: check.name + check.evidence,
    state: check.state,
    name,
    text: evidence,
    way: pressFor(check, again) ?? <Way to={['doctor']} word={overview().mend} />,
  };
}

function ofModuleIll(module: Module): Line {
  return {
    id: module.id,
    state: module.health,
    name: module.title[language()] ?? module.id,
    text: evidence(module.evidence, module.evidence_said),
    way: <Way to={['modules', module.id]} word={common().details} />,
  };
}

function ofApp(app: Installed, operator: boolean): Line[] {
  const t = overview();
  const details = <Way to={['stacks', 'of', app.name]} word={common().details} />;
  const lines: Line[] = [];
  if (app.managed && app.desired === 'up' && (app.problem || app.state === 'failing')) {
    const deed = app.problem ? 'up' : 'restart';
    lines.push({
      id: `app ${app.name}`,
      state: 'failing',
      name: plain(app.title),
      text: said(app.problem ?? '', app.problem_said).split('\n', 1)[0],
      way: operator ? (
        <Button onClick={() => begin('POST', path`/v1/stacks/${app.name}/${deed}`)}>
          {app.problem ? common().retry : t.restart}
        </Button>
      ) : (
        details
      ),
    });
  }
  if (app.backup_problem) {
    lines.push({
      id: `backup ${app.name}`,
      state: 'failing',
      name: t.backupFailed(plain(app.title)),
      text: said(app.backup_problem, app.backup_problem_said),
      way: operator ? (
        <Button onClick={() => begin('POST', '/v1/backups', { stack: app.name })}>
          {t.backUp}
        </Button>
      ) : (
        details
      ),
    });
  }
  return lines;
}

interface Pin {
  node: string;
  key_fingerprint: string;
  claimed_fingerprint?: string;
}

/** Nodes that another key claims to be, which is so after a new installation. */
function useKeys(): Line[] {
  const t = overview();
  const live = useLive<{ nodes: Pin[] }>(useMay('admin') ? '/v1/trust' : undefined, ['key-alarm']);
  const allow = async (pin: Pin) => {
    if (await ask(t.newKey(pin.node), t.newKeyHow, t.allow)) {
      const key_fingerprint = pin.claimed_fingerprint;
      await call('POST', '/v1/trust', { node: pin.node, key_fingerprint });
      await live.reload();
    }
  };
  return (live.value?.nodes ?? [])
    .filter((pin) => pin.claimed_fingerprint)
    .map((pin) => ({
      id: `key ${pin.node}`,
      state: 'warning',
      name: t.newKey(pin.node),
      text: t.newKeyHow,
      way: <Button onClick={() => allow(pin)}>{t.allow}</Button>,
    }));
}

/** Apps from before backups were made by themselves: the node asks once whether it should. */
function useBackups(): Line[] {
  const choices = useChoices();
  const operator = useMay('operator');
  const open = (choices.value?.stacks ?? []).filter((one) => one.open);
  return open.length === 0 || !operator
    ? []
    : [
        {
          id: 'backups',
          state: 'warning',
          name: nightly().question(open.length),
          text: asked(open),
          way: <Question done={choices.reload} />,
        },
      ];
}
