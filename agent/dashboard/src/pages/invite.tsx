/** Lets a new node into the community: what its owner types there, once. */
import { useState } from 'preact/hooks';
import { call, get, path } from '../api';
import { moment } from '../i18n';
import { useLive } from '../live';
import { usePoll } from '../probe';
import type { Agent, Invitations, Invited, NetworkStatus } from '../types';
import { Button, Card, Copy } from '../ui';
import { network } from './network.lang';
import { Ask } from './remedies';

/** Home routers hand these out; community networks use other ranges. */
const AT_HOME = /^192\.168\./;

export function Invite() {
  const t = network();
  const [invited, setInvited] = useState<Invited>();

  const open = useLive<Invitations>('/v1/invitations', ['member']);
  const create = async () => {
    setInvited(await call<Invited>('POST', '/v1/invitations', {}));
    await open.reload();
  };
  const withdraw = async (id: string) => {
    await call('DELETE', path`/v1/invitations/${id}`);
    if (id === invited?.id) setInvited(undefined);
    await open.reload();
  };
  const renew = async () => {
    await call('DELETE', path`/v1/invitations/${invited!.id}`).catch(() => undefined);
    await create();
  };
  const others = open.value?.invitations.filter(({ id }) => id !== invited?.id) ?? [];
  return (
    <Card title={t.invite}>
      <p class="dim">{t.inviteHow}</p>
      {invited && (
        <div role="status">
          <p>{t.inviteUntil(moment(invited.expires))}</p>
          <p class="row">
            <code class="wrap">{invited.code}</code> <Copy text={invited.code} />
          </p>
        </div>
      )}
      {invited && <BehindRouter key={invited.code} code={invited.code} renew={renew} />}
      {others.length > 0 && (
        <ul class="list">
          {others.map(({ id, expires, guest }) => (
            <li key={id}>
              <span class="grow">
                {t.inviteOpen(id, moment(expires))} {guest}
              </span>
              <Button onClick={() => withdraw(id)}>{t.withdraw}</Button>
            </li>
          ))}
        </ul>
      )}
      <div class="row end">
        {invited && <Button onClick={() => withdraw(invited.id)}>{t.withdraw}</Button>}
        <Button kind="primary" onClick={create}>
          {t.inviteOne}
        </Button>
      </div>
    </Card>
  );
}

/** A node without neighbours has nobody to tell it its router's address, so its owner does. */
function BehindRouter({ code, renew }: { code: string; renew: () => Promise<void> }) {
  const t = network();
  const status = useLive<NetworkStatus>('/v1/network').value;
  const [replaced, setReplaced] = useState<string>();
  usePoll(replaced, async () => {
    const agent = await get<Agent>('/v1/agent').catch(() => undefined);
    if (agent && agent.gossip_address !== replaced) await renew();
  });
  if (!status) return null;
  if (replaced) return <p role="status">{t.inviteRestarts}</p>;
  if (status.way === 'tunnel') return null;
  const own = status.listen_address;
  const forward = <p class="remedy">{t.inviteForward(/:(\d+)\//.exec(code)![1]!, own)}</p>;
  if (!AT_HOME.test(own)) return status.way === 'forwarded' ? forward : null;
  const announce = async (advertise: string) => {
    if (AT_HOME.test(advertise)) throw t.inviteNotOuter;
    if (status.announced.startsWith(`${advertise}:`)) return;
    await call('POST', '/v1/agent/settings', { advertise });
    await call('POST', '/v1/agent/restart', {});
    setReplaced(status.announced);
  };
  return (
    <div class="flow">
      {AT_HOME.test(code) && <p>{t.inviteAtHome}</p>}
      {forward}
      {status.way !== 'forwarded' && (
        <Ask
          label={t.inviteRouter}
          hint={t.inviteRouterHint}
          filled={AT_HOME.test(code) ? '' : code.replace(/:\d+[+/].*/, '')}
          word={t.inviteUse}
          send={announce}
        />
      )}
    </div>
  );
}
