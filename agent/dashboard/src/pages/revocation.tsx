/** Revokes a node's key, as its owner or by a revoker's vote. */
import { useState } from 'preact/hooks';
import { call, path } from '../api';
import { begin, ended } from '../jobs';
import { useLive } from '../live';
import { plain } from '../plain';
import type { RemainingNode, RevocationPlan, RevocationStatus } from '../types';
import { ask, Await, Button, Field, Fold } from '../ui';
import { revocation } from './revocation.lang';

const PATH = '/v1/revocations';
const SHEET = { recovery_key: '', neighbour: '', address: '' };

export function Revocation({ node }: { node: string }) {
  return (
    <Fold title={revocation().title}>
      <Loaded node={node} />
    </Fold>
  );
}

function Loaded({ node }: { node: string }) {
  const t = revocation();
  const plan = useLive<RevocationPlan>(path`/v1/revocations/${node}/plan`, ['member']);
  const live = useLive<RevocationStatus>(PATH, ['member', 'service']);
  const status = live.value;
  const votes = status?.pending.find((one) => one.node === node && !one.successor_fingerprint);
  return (
    <Await live={plan}>
      {(value) => (
        <>
          <div role="status">
            {value.revoked ? (
              <p>
                <strong>{t.revoked}</strong>
              </p>
            ) : (
              <p>{t.lead}</p>
            )}
            {status && votes && <p>{t.votes(votes.votes, status.quorum)}</p>}
            {status?.exposed_to.includes(node) && <p>{t.exposed}</p>}
            {value.revoked && !!status?.waiting_for.length && (
              <p>{t.waiting(plain(status.waiting_for.join(', ')))}</p>
            )}
          </div>
          <Form plan={value} changed={() => Promise.all([plan.reload(), live.reload()])} />
        </>
      )}
    </Await>
  );
}

function Form({ plan, changed }: { plan: RevocationPlan; changed: () => Promise<unknown> }) {
  const t = revocation();
  const [way, setWay] = useState('owner');
  const [sheet, setSheet] = useState(SHEET);
  const [without, setWithout] = useState<string[]>([]);
  const bySheet = way === 'owner' && !plan.revoked;
  const action = plan.revoked ? t.again : bySheet ? t.revoke : t.vote;
  const outlook = (one: RemainingNode) =>
    way === 'vote' && one.follows !== 'never' && !one.same_revokers
      ? t.unsure
      : t.follows[one.follows];
  const revoke = async () => {
    const { node, key_fingerprint, others } = plan;
    if (!(await ask(t.question(plain(node)), t.loses, action))) return;
    const recipients = others.map((one) => one.node).filter((one) => !without.includes(one));
    const body = { node, key_fingerprint, recipients };
    if (bySheet) await ended(await begin('POST', `${PATH}/by-sheet`, { ...body, ...sheet }));
    else await call('POST', PATH, body);
    await changed();
  };
  return (
    <form onSubmit={(event) => event.preventDefault()}>
      <fieldset>
        <legend>{t.recipients}</legend>
        <p>{t.unknown}</p>
        {plan.others.map((one) => (
          <div key={one.node}>
            <label class="tick">
              <input
                type="checkbox"
                checked={!without.includes(one.node)}
                onChange={({ currentTarget }) =>
                  setWithout(
                    currentTarget.checked
                      ? without.filter((it) => it !== one.node)
                      : [...without, one.node],
                  )
                }
              />
              <span class="wrap">
                {plain(one.node)}: {outlook(one)}
              </span>
            </label>
          </div>
        ))}
      </fieldset>
      {!plan.revoked && (
        <Field label={t.way}>
          <select value={way} onChange={(event) => setWay(event.currentTarget.value)}>
            <option value="owner">{t.asOwner}</option>
            <option value="vote">{t.asRevoker}</option>
          </select>
        </Field>
      )}
      {bySheet &&
        (['recovery_key', 'neighbour', 'address'] as const).map((name) => (
          <Field key={name} label={t.sheet[name]} hint={name === 'recovery_key' && t.trust}>
            <input
              autocomplete="off"
              autocapitalize="none"
              spellcheck={false}
              value={sheet[name]}
              onInput={(event) => setSheet({ ...sheet, [name]: event.currentTarget.value })}
            />
          </Field>
        ))}
      <div class="row end">
        <Button
          type="submit"
          kind="danger"
          disabled={bySheet && Object.values(sheet).includes('')}
          onClick={revoke}
        >
          {action}
        </Button>
      </div>
    </form>
  );
}
