/** Agreements with other nodes, and how they reach this one. */
import { useState } from 'preact/hooks';
import { call } from '../api';
import { language } from '../i18n';
import { begin } from '../jobs';
import { ofModule, useLive } from '../live';
import { plain } from '../plain';
import { said } from '../said';
import { useMay } from '../session';
import type { AgreementList, Member, Module, NetworkStatus, NodeAgreement } from '../types';
import { ask, Await, Button, Card, Empty, Field, Page, State, Table } from '../ui';
import { care, MissingPackages, usePackages } from './needs';
import { neighbours } from './neighbours.lang';

const PATH = '/v1/agreements';
const CHANGES = ofModule('cloudy.node');
const STATES = { asked: 'waiting', granted: 'ok', refused: 'off', ended: 'off' };
const WAYS = {
  unknown: 'unknown',
  direct: 'ok',
  forwarded: 'ok',
  tunnel: 'ok',
  unreachable: 'failing',
};

type Post = (path: string, body: unknown) => Promise<void>;

const isOpen = (one: NodeAgreement) => one.state === 'asked' || one.state === 'granted';

export function Neighbours() {
  const t = neighbours();
  const [operator, admin] = [useMay('operator'), useMay('admin')];
  const live = useLive<AgreementList>(operator ? PATH : undefined, CHANGES);
  const modules = useLive<{ modules: Module[] }>('/v1/modules', []).value?.modules ?? [];
  const post: Post = (path, body) => call('POST', PATH + path, body).then(live.reload);
  const titleOf = (kind: string) =>
    kind === 'backup' || kind === 'tunnel'
      ? t[kind]
      : (modules.find((one) => one.id === kind)?.title[language()] ?? kind);
  if (!operator)
    return (
      <Page title={t.title}>
        <Empty title={t.operators} />
      </Page>
    );
  return (
    <Await live={live} title={t.title}>
      {({ agreements }) => (
        <Page title={t.title} lead={agreements.length === 0 ? t.none : undefined}>
          {[...new Set(agreements.map((one) => one.node))].map((node) => (
            <With
              key={node}
              node={node}
              all={agreements.filter((one) => one.node === node)}
              titleOf={titleOf}
              post={post}
            />
          ))}
          {admin && <Request post={post} />}
          <Reachability />
        </Page>
      )}
    </Await>
  );
}

function With({
  node,
  all,
  titleOf,
  post,
}: {
  node: string;
  all: NodeAgreement[];
  titleOf: (kind: string) => string;
  post: Post;
}) {
  const t = neighbours();
  const admin = useMay('admin');
  const wantsTunnel = (one: NodeAgreement) =>
    one.kind === 'tunnel' && one.direction === 'incoming' && one.state === 'asked';
  const packages = usePackages('tunnel', admin && all.some(wantsTunnel));
  const lacks = packages.value?.missing.length ? packages.value : undefined;
  const [room, setRoom] = useState<string>();
  const asksRoom = (one: NodeAgreement) =>
    one.direction === 'incoming' && one.state === 'asked' && 'room' in one.terms;
  // A backup agreement is only as good as its parts.
  const isLost = (one: NodeAgreement) =>
    one.lost ||
    (one.kind === 'backup' &&
      isOpen(one) &&
      all.some((part) => part.kind === 'copies' && part.direction === one.direction && part.lost));
  const allow = async (one: NodeAgreement, which: object) => {
    if (wantsTunnel(one) && lacks?.installable) await care('packages/tunnel').then(packages.reload);
    await post('/allow', {
      ...which,
      terms: { ...one.terms, ...(asksRoom(one) && room && { room }) },
    });
  };
  const end = async (which: object) => {
    if (await ask(t.endWith(plain(node)), t.endLoses, t.end)) await post('/end', which);
  };
  return (
    <Card
      wide
      title={plain(node)}
      more={admin && all.some(isOpen) && <Button onClick={() => end({ node })}>{t.endAll}</Button>}
    >
      <ul class="list">
        {all.map((one) => {
          const { kind, subject, direction } = one;
          const which = { node: one.key_fingerprint || node, kind, subject: subject || undefined };
          const waits = direction === 'incoming' && one.state === 'asked';
          const details = [t[direction], subject, ...Object.values(one.terms)].filter(Boolean);
          return (
            <li key={JSON.stringify([which, direction])}>
              <div class="grow">
                <span class="row">
                  <strong>{titleOf(kind)}</strong>
                  <State state={isLost(one) ? 'failing' : STATES[one.state]} word={t[one.state]} />
                </span>
                <p class="dim wrap">{plain(details.join(' · '))}</p>
                {waits && (kind === 'backup' || kind === 'tunnel') && <p>{t.gives[kind]}</p>}
                {admin && asksRoom(one) && (
                  <Field label={t.give}>
                    <input
                      maxLength={16}
                      value={room ?? one.terms.room}
                      onInput={(event) => setRoom(event.currentTarget.value)}
                    />
                  </Field>
                )}
                {wantsTunnel(one) && lacks && <MissingPackages packages={lacks} />}
                {/* Beside the text, a refusal's message would take all its width. */}
                {admin && waits && (
                  <span class="row">
                    <Button kind="primary" onClick={() => allow(one, which)}>
                      {t.allow}
                    </Button>
                    <Button onClick={() => post('/end', { ...which, direction })}>
                      {t.refuse}
                    </Button>
                  </span>
                )}
              </div>
              {admin && one.lost && !isOpen(one) && (
                <Button onClick={() => post('/end', { ...which, direction })}>{t.dismiss}</Button>
              )}
              {admin && !waits && isOpen(one) && (
                <Button onClick={() => end({ ...which, direction })}>{t.end}</Button>
              )}
            </li>
          );
        })}
      </ul>
    </Card>
  );
}

function Request({ post }: { post: Post }) {
  const t = neighbours();
  const members = useLive<{ members: Member[] }>('/v1/members?limit=10000', ['member']);
  const [node, setNode] = useState('');
  const [kind, setKind] = useState<'backup' | 'tunnel'>('backup');
  const [room, setRoom] = useState('10');
  const terms = kind === 'backup' ? { room: `${room}g` } : {};
  return (
    <Card title={t.askTitle}>
      <form onSubmit={(event) => event.preventDefault()}>
        <Field label={t.node}>
          <input
            list="members"
            value={node}
            onInput={(event) => setNode(event.currentTarget.value)}
          />
        </Field>
        <datalist id="members">
          {members.value?.members
            .filter((one) => one.status === 'alive' && one.tags.cloudy)
            .map((one) => (
              <option key={one.name} value={one.name} />
            ))}
        </datalist>
        <Field label={t.kind} hint={t.gets[kind]}>
          <select
            value={kind}
            onChange={(event) => setKind(event.currentTarget.value as typeof kind)}
          >
            <option value="backup">{t.backup}</option>
            <option value="tunnel">{t.tunnel}</option>
          </select>
        </Field>
        {kind === 'backup' && (
          <Field label={t.room}>
            <input
              type="number"
              min={1}
              value={room}
              onInput={(event) => setRoom(event.currentTarget.value)}
            />
          </Field>
        )}
        <div class="row end">
          <Button
            type="submit"
            disabled={!node.trim()}
            onClick={() => post('', { node: node.trim(), kind, terms })}
          >
            {t.ask}
          </Button>
        </div>
      </form>
    </Card>
  );
}

export function Reachability() {
  const t = neighbours();
  const admin = useMay('admin');
  const status = useLive<NetworkStatus>('/v1/network', CHANGES).value;
  if (!status) return null;
  const behindRouter = (status.probed_address ?? status.listen_address) !== status.listen_address;
  return (
    <Card title={t.reach}>
      <p class="row">
        <State state={WAYS[status.way]} word={t.ways[status.way]} />
        {plain(status.through ?? '')}
        <code>{status.announced}</code>
      </p>
      {status.issues.map((one) => (
        <p key={one.evidence}>
          {said(one.evidence, one.evidence_said)} {said(one.fix ?? '', one.fix_said)}
        </p>
      ))}
      {status.ports.length > 0 && (
        <Table
          caption={t.reach}
          rows={status.ports}
          id={(one) => one.port}
          columns={[
            { title: t.port, cell: (one) => <code>{one.port}</code> },
            { title: t.usedBy, cell: (one) => one.used_by },
            {
              title: t.outside,
              cell: (one) => (
                <State
                  state={one.state === 'closed' ? 'warning' : 'ok'}
                  word={t.ports[one.state]}
                />
              ),
            },
          ]}
        />
      )}
      <div class="row end">
        {admin && (behindRouter || status.ask_router) && (
          <Button
            onClick={() => begin('POST', '/v1/network/router', { allowed: !status.ask_router })}
          >
            {status.ask_router ? t.unmap : t.map}
          </Button>
        )}
        <Button onClick={() => begin('POST', '/v1/network/check')}>{t.check}</Button>
      </div>
    </Card>
  );
}
