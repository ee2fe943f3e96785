/** Lets a new node into the community: what its owner types there, once. */
import { useState } from 'preact/hooks';
import { call, path } from '../api';
import { moment } from '../i18n';
import type { Invited } from '../types';
import { Button, Card, Copy } from '../ui';
import { network } from './network.lang';

export function Invite() {
  const t = network();
  const [invited, setInvited] = useState<Invited>();

  const withdraw = async () => {
    await call('DELETE', path`/v1/invitations/${invited!.id}`);
    setInvited(undefined);
  };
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
      <div class="row end">
        {invited && <Button onClick={withdraw}>{t.withdraw}</Button>}
        <Button
          kind="primary"
          onClick={async () => setInvited(await call<Invited>('POST', '/v1/invitations', {}))}
        >
          {t.inviteOne}
        </Button>
      </div>
    </Card>
  );
}
