/** How this node is: what it is called and runs, and what its checks found, with remedies. */
import { call } from '../api';
import { told } from '../checks';
import { span } from '../i18n';
import { common } from '../common.lang';
import { type Live, useLive } from '../live';
import { useMay } from '../session';
import type { Agent, Check } from '../types';
import { Await, Button, Card, Copy, Empty, Facts, Fold, Page, State, toast } from '../ui';
import { isAlone } from './alone';
import { doctor } from './doctor.lang';
import { rename } from './lone';
import { lone } from './lone.lang';
import { asked, choose, type Choices, Question, useChoices } from './nightly';
import { nightly } from './nightly.lang';
import { Ask, formFor, pressFor } from './remedies';
import { remedies } from './remedies.lang';

export function DoctorPage() {
  const t = doctor();
  const mayLook = useMay('operator');
  const mayBundle = useMay('admin');
  const live = useLive<{ checks: Check[] }>(mayLook ? '/v1/doctor' : undefined);
  const probe = () => call('POST', '/v1/doctor/probe', {}).then(live.reload);
  return (
    <Page
      title={t.title}
      lead={t.lead}
      actions={mayLook && <Button onClick={probe}>{t.again}</Button>}
    >
      {mayLook ? (
        <Await live={live}>{({ checks }) => <Checks checks={checks} again={live.reload} />}</Await>
      ) : (
        <Empty title={t.denied} />
      )}
      <div class="grid">
        <ThisNode />
        {mayBundle && (
          <Card title={t.bundle}>
            <p class="dim">{t.bundleHow}</p>
            <div class="row end">
              <a class="button" href="/v1/doctor/bundle" download="cloudy-support.json">
                {t.download}
              </a>
            </div>
          </Card>
        )}
      </div>
    </Page>
  );
}

function Checks({ checks, again }: { checks: Check[]; again: () => Promise<void> }) {
  const t = doctor();
  const wrong = checks.filter((check) => check.state !== 'ok').sort((a, b) => rank(a) - rank(b));
  return (
    <>
      <Card wide>
        {wrong.length === 0 ? (
          <State state="ok" word={t.well} />
        ) : (
          <List checks={wrong} again={again} />
        )}
      </Card>
      <Fold title={t.passed}>
        <List checks={checks.filter((check) => check.state === 'ok')} />
      </Fold>
    </>
  );
}

function List({ checks, again }: { checks: Check[]; again?: () => Promise<void> }) {
  const choices = useChoices();
  const admin = useMay('admin');
  return (
    <ul class="needs">
      {checks.map(told).map((check) => {
        const way =
          again && (wayOut(check, choices, again) ?? (admin ? formFor(check, again) : undefined));
        return (
          <li key={check.name + check.evidence}>
            <State state={check.state} word={check.name} />
            <div>
              <p>{way && check.code === 'backups-open' ? question(choices) : check.evidence}</p>
              {check.remedy && !way && (
                <details>
                  <summary>{remedies().terminal}</summary>
                  <p class="remedy">{check.remedy}</p>
                </details>
              )}
            </div>
            {way}
          </li>
        );
      })}
    </ul>
  );
}

function question({ value }: Live<Choices>): string {
  const open = (value?.stacks ?? []).filter((one) => one.open);
  return `${nightly().question(open.length)} ${asked(open)}`;
}

/** Returns the button that mends what a check found, if a button can. */
function wayOut(check: Check, choices: Live<Choices>, again: () => Promise<void>) {
  const t = nightly();
  const some = (choices.value?.stacks ?? []).filter((one) => !one.open).map((one) => one.stack);
  const turnOn = async () => {
    await choose(false, some);
    await Promise.all([choices.reload(), again()]);
  };
  switch (check.code) {
    case 'backups-open':
      return <Question done={again} />;
    case 'backups-off':
      return some.length > 0 && <Button onClick={turnOn}>{t.turnOn}</Button>;
    default:
      return pressFor(check, again);
  }
}

function rank(check: Check): number {
  return ['failing', 'warning', 'unknown'].indexOf(check.state);
}

function ThisNode() {
  const t = doctor();
  const live = useLive<Agent>('/v1/agent', ['member']);
  const admin = useMay('admin');
  const retitle = async (title: string) => {
    await call('POST', '/v1/agent/settings', { title });
    toast(t.renamed);
  };
  return (
    <Card title={t.node}>
      <Await live={live}>
        {(node) => (
          <>
            {admin && (
              <Ask
                key={node.name}
                label={t.called}
                hint={t.titleHint}
                filled={node.title}
                word={common().save}
                send={retitle}
              />
            )}
            {admin && isAlone(node) && (
              <details>
                <summary>{lone().renameTitle}</summary>
                <Ask
                  label={lone().name}
                  hint={lone().renameHint}
                  word={lone().rename}
                  send={(name) => rename(name).then(live.reload)}
                />
              </details>
            )}
            <Facts
              facts={[
                [t.name, node.name],
                [t.version, node.version],
                [t.uptime, span(node.uptime_seconds)],
                [t.address, <code>{node.gossip_address}</code>],
                [t.encryption, node.encrypted ? t.encrypted : t.open],
                [
                  t.key,
                  <>
                    <code class="cut">{node.key_fingerprint}</code>
                    <Copy text={node.key_fingerprint} />
                  </>,
                ],
              ]}
            />
          </>
        )}
      </Await>
    </Card>
  );
}
