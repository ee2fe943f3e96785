/** What is wrong here or waits for an answer, each with the button that mends it. */
import { useEffect, useRef, useState } from 'preact/hooks';
import hooks from 'rooms:attention.tsx';
import { call, path } from '../api';
import { common } from '../common.lang';
import { begin } from '../jobs';
import { useLive } from '../live';
import { briefly } from '../offline';
import { plain } from '../plain';
import type { Line } from '../rooms';
import { link } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Announcement, Check, Installed, Module, NoticeList } from '../types';
import { ask, Button, Icon, Mark } from '../ui';
import { Way } from '../ui/way';
import { Glance } from './glance';
import { named, type Names, namesOf } from './names';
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
  // Events of the community's services are many, and only this node's matter here.
  const own =
    useLive<{ announcements: Announcement[] }>('/v1/announcements', ['service']).value
      ?.announcements ?? [];
  const names = namesOf(apps, modules, own);
  const live = useChecks(operator, apps, own);
  const notices = useLive<NoticeList>('/v1/notices', ['service']).value?.notices ?? [];
  const keys = useKeys(live.reload);
  // The same hooks in the same order each time: the list is made by the build.
  const ofModules = Object.entries(hooks).flatMap(([id, useLines]) =>
    useLines(modules.find((one) => one.id === id)),
  );
  const [waiting, listening] = useWaiting(modules);
  const backups = useBackups(names, live.reload);
  const updates = useUpdates(names);
  const [all, showAll] = useState(false);

  const found = live.value?.checks ?? live.value?.issues ?? [];
  // What is only unknown asks nothing of the owner; if it stays so, it becomes a warning.
  const checks = found.filter(
    (check) => check.state !== 'ok' && !['module-idle', 'probe-unknown'].includes(check.code),
  );
  const advice = checks.filter((check) => ADVICE.includes(check.code));
  // An issue is left out only while another line stands for it.
  const hasOtherLine = ({ code }: Check) =>
    (code === 'backups-open' && backups.length > 0) ||
    (code === 'key-claimed' && keys.length > 0) ||
    code === 'check-blocked';
  const faults = checks.filter((check) => !advice.includes(check) && !hasOtherLine(check));
  const lineOf = (check: Check): Line => ({
    ...ofCheck(check, names, operator, live.reload),
    ...ofApp(check, apps, operator),
    ...(check.code === 'service-ill' && {
      name: check.seen.stack ? names.stack(check.seen.stack) : plain(check.seen.title!),
      way: <Way to={['services', node, check.seen.service!]} word={common().details} />,
    }),
  });
  const newer = found.filter((check) => /^release-(old|tried)$/.test(check.code));
  // These may last for weeks: they are always shown, and hide nothing that waits for an answer.
  const gaps = faults.filter(
    (check) =>
      check.code === 'module-unsure' ||
      (check.code.startsWith('backup') && check.state === 'warning'),
  );
  const urgent = faults.filter((check) => !gaps.includes(check));
  const isOfApp = (check: Check) => /^(stack|backup) /.test(check.name);
  const lines: Line[] = [
    ...[...urgent.filter(isOfApp), ...urgent.filter((check) => !isOfApp(check))].map(lineOf),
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
      <Glance checks={found} hasApps={apps.length > 0} />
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
        {[...shown, ...gaps.map(lineOf)].map((line) => (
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
        {lines.length + gaps.length === 0 && live.value && !live.error && (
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
const ADVICE = [
  'config-insecure',
  'config-plain-ldap',
  'config-open-gossip',
  'ldap-unused',
  'backups-off',
];

/** No event tells of a disk that fills up. */
const AGAIN_MILLIS = 60_000;

/** Reads the node's list of issues; operators get the checks that pass, too. */
function useChecks(operator: boolean, apps: Installed[], own: Announcement[]) {
  const live = useLive<{ checks?: Check[]; issues?: Check[] }>(
    operator ? '/v1/doctor' : '/v1/issues',
    ['module', 'job', 'engine', 'key-alarm'],
  );
  const failing = [
    ...own.filter((one) => one.health?.state === 'failing').map((one) => one.id),
    ...apps
      .filter((one) => one.state === 'failing' || one.problem || one.backup_problem)
      .map((one) => one.name + one.state),
  ].join();
  const before = useRef(failing);
  useEffect(() => {
    if (before.current !== failing) void live.reload();
    before.current = failing;
    const timer = setInterval(() => document.hidden || live.reload(), AGAIN_MILLIS);
    return () => clearInterval(timer);
  }, [failing, operator]);
  return live;
}

function ofCheck(check: Check, names: Names, operator: boolean, again: () => Promise<void>): Line {
  const t = overview();
  const { name, evidence } = named(check, names);
  const { module } = check.seen;
  const page = module ? (
    <Way to={['modules', module]} word={common().details} />
  ) : (
    operator && <Way to={['doctor']} word={t.mend} />
  );
  return {
    id: check.name + check.code + check.evidence,
    state: check.state,
    name,
    text: evidence || t.askOperator,
    way: (operator && pressFor(check, again)) || page,
  };
}

/** An app's issue is shown under its title, with the button that fits its state. */
function ofApp(check: Check, apps: Installed[], operator: boolean): Partial<Line> {
  const t = overview();
  const kind = check.code === 'backup-missed' ? 'backup' : 'stack';
  const app = apps.find((one) => one.managed && check.name === `${kind} ${one.name}`);
  if (!app) return {};
  // No restart helps, and these have their own buttons.
  if (['volume-missing', 'backup-awaited'].includes(check.code)) return {};
  const way = (word: string, to: string, body?: unknown) =>
    operator ? (
      <Button onClick={() => begin('POST', to, body)}>{word}</Button>
    ) : (
      <Way to={['stacks', 'of', app.name]} word={common().details} />
    );
  if (kind === 'backup') {
    return {
      name: t.backupFailed(plain(app.title)),
      text: said(check.seen.reason!, check.seen_said?.reason),
      way: way(t.backUp, '/v1/backups', { stack: app.name }),
    };
  }
  return app.problem
    ? {
        name: plain(app.title),
        text: briefly(app.problem, app.problem_said).split('\n', 1)[0],
        way: way(common().retry, path`/v1/stacks/${app.name}/up`),
      }
    : { name: plain(app.title), way: way(t.restart, path`/v1/stacks/${app.name}/restart`) };
}

interface Pin {
  node: string;
  key_fingerprint: string;
  claimed_fingerprint?: string;
  agreements: string[];
}

/** Nodes that another key claims to be, which is so after a new installation. */
function useKeys(again: () => Promise<void>): Line[] {
  const t = overview();
  const live = useLive<{ nodes: Pin[] }>(useMay('admin') ? '/v1/trust' : undefined, ['key-alarm']);
  const allow = async (pin: Pin) => {
    if (await ask(t.newKey(pin.node), t.newKeyHow, t.allow)) {
      const key_fingerprint = pin.claimed_fingerprint;
      await call('POST', '/v1/trust', { node: pin.node, key_fingerprint });
      if (pin.agreements.length > 0 && (await ask(t.oldKey, t.oldKeyHow, t.oldKeyEnd))) {
        await call('POST', '/v1/agreements/end', { node: pin.key_fingerprint });
      }
      await again().then(live.reload);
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
function useBackups(names: Names, again: () => Promise<void>): Line[] {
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
          text: asked(open, names.stack),
          way: <Question done={() => again().then(choices.reload)} />,
        },
      ];
}
