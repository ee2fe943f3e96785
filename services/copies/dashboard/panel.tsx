/** This node's copies at neighbours: where they are, and what of them was proved. */
import { useRef } from 'preact/hooks';
import { call, path } from 'cloudy/api';
import { bytes, number } from 'cloudy/i18n';
import { useLive } from 'cloudy/live';
import { evidence, plain } from 'cloudy/plain';
import { useMay } from 'cloudy/session';
import type { Said, Service } from 'cloudy/types';
import { Ago, ask, Await, Button, Card, Empty, Field, State } from 'cloudy/ui';
import { useDisks } from './disks';
import { copies } from './copies.lang';
import { Older } from './older';
import { Guests } from './room';
import { Sheet } from './sheet';
import { BASE, CHANGES, work } from './work';

/** From here on nobody knows how much room there is. */
const ENDLESS = 2 ** 50;

interface Place {
  node: string;
  said: 'yes' | 'waits' | 'no' | 'ended';
  room: number;
  used: number;
  copies: { name: string; node: boolean; made: string }[];
  proved?: string;
  parts_read: number;
  damage: string;
  damage_said?: Said;
  damaged_at?: string;
  problem: string;
  problem_said?: Said;
}

interface Trial {
  stack: string;
  at: string;
  took: string;
  problem: string;
  problem_said?: Said;
  possible: boolean;
  only_read: boolean;
  limits: string;
  limits_said?: Said;
}

export interface View {
  doing: string;
  doing_said?: Said;
  neighbours: Place[];
  trials: Trial[];
  unsaved: string[];
}

export function CopiesPanel() {
  const operator = useMay('operator');
  const admin = useMay('admin');
  const live = useLive<View>(operator ? `${BASE}/copies` : undefined, CHANGES);
  if (!operator) return null;
  return (
    <>
      <Own live={live} />
      {(live.value?.neighbours.length ?? 0) > 0 && <Trials view={live.value!} />}
      <Older />
      <Ask
        known={(live.value?.neighbours ?? []).flatMap((one) =>
          ['no', 'ended'].includes(one.said) ? [] : one.node,
        )}
        reload={live.reload}
      />
      {admin && <AddDisk reload={live.reload} />}
      {admin && <Sheet />}
      <Guests />
    </>
  );
}

function Own({ live }: { live: ReturnType<typeof useLive<View>> }) {
  const t = copies();
  return (
    <Card
      wide
      title={t.own}
      more={<Button onClick={() => work('/now').then(live.reload)}>{t.now}</Button>}
    >
      <Await live={live}>
        {(view) => (
          <>
            {view.neighbours.length === 0 ? (
              <Empty title={t.none}>{t.noneHow}</Empty>
            ) : (
              <ul class="list">
                {view.neighbours.map((one) => (
                  <Neighbour key={one.node} one={one} reload={live.reload} />
                ))}
              </ul>
            )}
            {view.unsaved.map((name) => (
              <p key={name} class="dim">
                {t.unsaved(plain(name))}
              </p>
            ))}
            <p class="dim" role="status">
              {plain(evidence(view.doing, view.doing_said))}
            </p>
          </>
        )}
      </Await>
    </Card>
  );
}

function Neighbour({ one, reload }: { one: Place; reload: () => Promise<void> }) {
  const t = copies();
  const word = {
    yes: one.copies.length ? t.has : t.noCopy,
    waits: t.waits,
    no: t.refused,
    ended: t.ended,
  };
  const good = one.said === 'yes' && !one.problem && one.copies.length > 0;
  const idle = one.said === 'ended' ? 'off' : 'waiting';
  const leave = async () => {
    if (await ask(t.leave, t.leaveLoses(plain(one.node)), t.leave)) {
      await call('DELETE', BASE + path`/neighbours/${one.node}`, {});
      await reload();
    }
  };
  return (
    <li class="tall">
      <span class="grow">
        <strong>{plain(one.node)}</strong>
        {one.said === 'yes' && (
          <>
            {' '}
            <span class="dim">
              {one.room < ENDLESS ? t.taken(bytes(one.used), bytes(one.room)) : bytes(one.used)}
            </span>
          </>
        )}
        {one.copies.map((copy) => (
          <span key={copy.name} class="line">
            {copy.node ? t.itself : plain(copy.name)}{' '}
            <span class="dim">
              <Ago time={copy.made} />
            </span>
          </span>
        ))}
        {one.copies.length > 0 && (
          <span class="line dim">
            {one.proved ? (
              <>
                {t.proved} <Ago time={one.proved} />
              </>
            ) : (
              t.partly(one.parts_read)
            )}
          </span>
        )}
        {one.damaged_at && (
          <span class="line">
            {t.damage}, <Ago time={one.damaged_at} />:{' '}
            {plain(evidence(one.damage, one.damage_said))}
          </span>
        )}
        {one.problem && <span class="line">{plain(evidence(one.problem, one.problem_said))}</span>}
      </span>
      <State
        state={good ? 'ok' : one.problem || one.said === 'no' ? 'failing' : idle}
        word={word[one.said]}
      />
      <div class="row">
        {one.copies.length > 0 && (
          <Button onClick={() => work(path`/neighbours/${one.node}/check`).finally(reload)}>
            {t.check}
          </Button>
        )}
        <Button kind="danger" onClick={leave}>
          {t.leave}
        </Button>
      </div>
    </li>
  );
}

/** Whether apps start from their copies: what was never tried is shown as that. */
function Trials({ view }: { view: View }) {
  const t = copies();
  const stacks = new Set(
    view.neighbours.flatMap((one) => one.copies.filter((copy) => !copy.node).map((it) => it.name)),
  );
  if (stacks.size === 0) return null;
  const seconds = (trial: Trial) => number(Number.parseInt(trial.took, 10) / 1000);
  const passed = (trial: Trial) => (trial.only_read ? t.onlyRead : t.started(seconds(trial)));
  return (
    <Card title={t.trials}>
      <p class="dim">{t.trialsHow}</p>
      <ul class="list">
        {[...stacks].map((stack) => {
          const trial = view.trials.find((one) => one.stack === stack);
          const bad = trial?.possible ? t.failed : t.impossible;
          return (
            <li key={stack}>
              <span class="grow">
                <strong>{plain(stack)}</strong>{' '}
                {trial && (
                  <span class="dim">
                    <Ago time={trial.at} />
                  </span>
                )}
                {trial?.problem && (
                  <span class="line">{plain(evidence(trial.problem, trial.problem_said))}</span>
                )}
                {trial?.limits && (
                  <span class="line">{plain(evidence(trial.limits, trial.limits_said))}</span>
                )}
              </span>
              <State
                state={trial ? (trial.problem ? 'failing' : 'ok') : 'unknown'}
                word={trial ? (trial.problem ? bad : passed(trial)) : t.never}
              />
              <Button onClick={() => work('/trials', { stack })}>{t.try}</Button>
            </li>
          );
        })}
      </ul>
    </Card>
  );
}

/** Has copies on a disk of this box, too. */
function AddDisk({ reload }: { reload: () => Promise<void> }) {
  const t = copies();
  const form = useRef<HTMLFormElement>(null);
  const send = async () => {
    if (!form.current!.reportValidity()) return;
    await call('POST', `${BASE}/disks`, Object.fromEntries(new FormData(form.current!)));
    form.current?.reset();
    await reload();
  };
  return (
    <Card title={t.disk}>
      <p class="dim">{t.diskHow}</p>
      {useDisks(true).map((disk) => (
        <p key={disk.id} class="row">
          <span class="grow">
            <strong>{disk.name}</strong> <span class="dim">{disk.text}</span>
          </span>
          {disk.way}
        </p>
      ))}
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        <Field label={t.diskName}>
          <input name="name" required maxLength={63} pattern="[A-Za-z0-9]+(-[A-Za-z0-9]+)*" />
        </Field>
        <Field label={t.folder}>
          <input name="folder" required maxLength={255} pattern="/.*" />
        </Field>
        <Button kind="primary" type="submit" onClick={send}>
          {t.addDisk}
        </Button>
      </form>
    </Card>
  );
}

/** Asks a node that offers room. */
function Ask({ known, reload }: { known: string[]; reload: () => Promise<void> }) {
  const t = copies();
  const live = useLive<{ services: Service[] }>('/v1/services?type=copies', ['service']);
  const form = useRef<HTMLFormElement>(null);
  const others = (live.value?.services ?? []).filter(
    (one) => one.trust !== 'own' && !known.includes(one.node),
  );
  if (others.length === 0 && known.length > 0) return null;
  const send = async () => {
    if (!form.current!.reportValidity()) return;
    await call('POST', `${BASE}/neighbours`, Object.fromEntries(new FormData(form.current!)));
    await reload();
  };
  return (
    <Card title={t.ask}>
      <p class="dim">{t.askHow}</p>
      {others.length === 0 ? (
        <Empty title={t.noRoom} />
      ) : (
        <form ref={form} onSubmit={(event) => event.preventDefault()}>
          <Field label={t.node}>
            <select name="node">
              {others.map((one) => (
                <option key={one.node} value={one.node}>
                  {one.node}
                  {one.attributes?.room ? ` (${one.attributes.room})` : ''}
                </option>
              ))}
            </select>
          </Field>
          <Field label={t.room}>
            <input name="room" required maxLength={16} value="10g" />
          </Field>
          <Button kind="primary" type="submit" onClick={send}>
            {t.ask}
          </Button>
        </form>
      )}
    </Card>
  );
}
