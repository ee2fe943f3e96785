/** What is wrong here or waits for an answer, each with the button that mends it. */
import type { ComponentChildren } from 'preact';
import hooks from 'rooms:attention.tsx';
import { call, path } from '../api';
import { told } from '../checks';
import { common } from '../common.lang';
import { language } from '../i18n';
import { begin } from '../jobs';
import { useLive } from '../live';
import { evidence, plain } from '../plain';
import type { Line } from '../rooms';
import { said } from '../said';
import { useMay } from '../session';
import type { Announcement, Check, Installed, Module } from '../types';
import { ask, Button, Card, State } from '../ui';
import { Way } from '../ui/way';
import { asked, Question, useChoices } from './nightly';
import { nightly } from './nightly.lang';
import { overview } from './overview.lang';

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
  const keys = useKeys();
  // The same hooks in the same order each time: the list is made by the build.
  const ofModules = Object.entries(hooks).flatMap(([id, useLines]) =>
    useLines(modules.find((one) => one.id === id)),
  );
  const backups = useBackups();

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
  const lines: Line[] = [
    ...apps.flatMap((app) => ofApp(app, operator)),
    ...faults.map(ofCheck),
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
    ...backups,

    ...newer.map((check) => ({ ...ofCheck(check), state: 'waiting' })),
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
  return lines.length === 0 ? (
    <p class="calm">
      <State state="ok" word={t.needsNothing} />
    </p>
  ) : (
    <Card title={t.needs}>
      <ul class="needs">
        {lines.map((line) => (
          <li key={line.id}>
            <State state={line.state} word={line.name} />
            <p>{line.text}</p>
            {line.way}
          </li>
        ))}
      </ul>
    </Card>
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

/** Where the way out of a finding is, by its code; of the others, the page of checks tells it. */
const WAYS: Record<string, () => ComponentChildren> = {
  'disk-full': () => <Way to={['stacks', 'images']} word={overview().room} />,
  'disk-low': () => <Way to={['stacks', 'images']} word={overview().room} />,
  'config-first-password': () => <Way to={['people', 'me']} word={overview().changePassword} />,
};

function ofCheck(check: Check): Line {
  const { name, evidence, remedy } = told(check);
  const module = check.code === 'module-ill' ? check.seen.module : undefined;
  return {
    id: check.name + check.evidence,
    state: check.state,
    name,
    text: [evidence, !module && remedy].filter(Boolean).join('. '),
    way: module ? (
      <Button onClick={() => call('POST', path`/v1/modules/${module}/restart`, {})}>
        {overview().restart}
      </Button>
    ) : Object.hasOwn(WAYS, check.code) ? (
      WAYS[check.code]!()
    ) : (
      <Way to={['doctor']} word={common().details} />
    ),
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
