/** What the community offers, and one service with the reasons for what is said of it. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import rooms from 'rooms:index.ts';
import { call, path } from '../api';
import { common } from '../common.lang';
import { ago, number } from '../i18n';
import { useLive } from '../live';
import { link, onwards, type Place, useChoice } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Service, Services as ServiceList } from '../types';
import {
  ask,
  Await,
  Back,
  Button,
  Card,
  Copy,
  Empty,
  Facts,
  Icon,
  Page,
  Search,
  State,
} from '../ui';
import { wayTo, webAddress } from './myapps';

import { services } from './services.lang';
import { Reach, SeenLine } from './reach';
import { Share, Unshared } from './share';
import { noteUse } from './used';

const PAGE = 100;

/** Has the node ask other zones once typing pauses. What it finds arrives as a change of the list. */
function useDistantSearch(words: string): ServiceList | undefined {
  const [asked, setAsked] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setAsked(words), 700);
    return () => clearTimeout(timer);
  }, [words]);
  const search = words.length >= 3 && asked === words;
  return useLive<ServiceList>(search ? path`/v1/services?limit=0&text=${words}` : undefined).value;
}

export function Services({ place }: { place: Place }) {
  const [, node, id] = place.parts;
  if (node === 'share' && !id) return <Share place={place} />;
  return node && id ? <One node={node} id={id} /> : <All />;
}

function All() {
  const t = services();
  const live = useLive<ServiceList>('/v1/services?limit=10000', ['service', 'member']);
  const operator = useMay('operator');
  const [words, setWords] = useChoice('text');
  const [type, setType] = useChoice('type');
  const [health, setHealth] = useChoice('health');
  const [verified, setVerified] = useChoice('verified');
  const [most, setMost] = useState(PAGE);
  const all = live.value?.services ?? [];
  const types = useMemo(() => [...new Set(all.map((one) => one.type))].sort(), [all]);
  const wanted = words.trim().toLowerCase();
  const list = useDistantSearch(live.value?.incomplete ? wanted : '') ?? live.value;
  const fits = all.filter(
    (one) =>
      (!type || one.type === type) &&
      (!health || one.health.state === health) &&
      (!verified || one.trust === 'own' || one.trust === 'verified') &&
      (!wanted ||
        [one.name, one.type, one.node, one.description].some((text) =>
          text.toLowerCase().includes(wanted),
        )),
  );
  return (
    <Page
      title={t.title}
      lead={t.lead}
      actions={
        operator && (
          <a class="button primary" href={link('services', 'share')}>
            <Icon name="share" />
            {t.share}
          </a>
        )
      }
    >
      <div class="filters" role="search">
        <Search label={t.search} words={words} change={setWords} />
        <select
          aria-label={t.type}
          value={type}
          onChange={(event) => setType(event.currentTarget.value)}
        >
          <option value="">{t.allTypes}</option>
          {types.map((name) => (
            <option value={name}>{name}</option>
          ))}
        </select>
        <select
          aria-label={t.health}
          value={health}
          onChange={(event) => setHealth(event.currentTarget.value)}
        >
          <option value="">{t.allStates}</option>
          <option value="ok">{common().ok}</option>
          <option value="failing">{common().failing}</option>
          <option value="unknown">{common().unknown}</option>
        </select>
        <label class="tick">
          <input
            type="checkbox"
            checked={verified !== ''}
            onChange={(event) => setVerified(event.currentTarget.checked ? 'yes' : '')}
          />
          {t.verified}
        </label>
      </div>
      {list?.incomplete && <p class="remedy">{said(list.incomplete, list.incomplete_said)}</p>}
      <Await live={live}>
        {() =>
          fits.length === 0 ? (
            <Empty title={all.length === 0 ? t.none : t.noneFit}>
              {all.length === 0 && t.noneHow}
            </Empty>
          ) : (
            <>
              <p class="dim" role="status">
                {t.shown(fits.length)}
              </p>
              <ul class="tiles">
                {fits.slice(0, most).map((one) => (
                  <Tile key={`${one.node}/${one.id}`} service={one} />
                ))}
              </ul>
              {fits.length > most && <Button onClick={() => setMost(most + PAGE)}>{t.more}</Button>}
            </>
          )
        }
      </Await>
      {operator && <Unshared />}
    </Page>
  );
}

export function Tile({ service }: { service: Service }) {
  const t = services();
  return (
    <li class="tile">
      <div class="tile-head">
        <a class="tile-name" href={link('services', service.node, service.id)}>
          {service.name}
        </a>
        <State state={service.health.state} />
      </div>
      <p class="dim clip">{service.description}</p>
      <p class="meta">
        <span class="chip">{service.type}</span>
        <Trust service={service} />
        {service.elsewhere && <span class="chip">{t.elsewhere}</span>}
        {(service.witnesses?.not_reached_by.length ?? 0) > 0 && <Reach service={service} />}
        <a class="clip" href={link('network', service.node)}>
          {service.node}
        </a>
        {service.rtt_ms !== undefined && <span>{number(service.rtt_ms, 1)} ms</span>}
      </p>
      <div class="row">
        <Use service={service} />
        <StopSharing service={service} />
        {service.trust !== 'own' && (
          <a class="button quiet" href={link('services', service.node, service.id)}>
            {t.details}
          </a>
        )}
      </div>
    </li>
  );
}

function Trust({ service }: { service: Service }) {
  // It is what nearly all are.
  if (service.trust === 'pinned') return null;
  const name = services().trusts[service.trust] ?? service.trust;
  return (
    <span class={`chip ${service.trust === 'verified' || service.trust === 'own' ? 'good' : ''}`}>
      {service.trust === 'verified' && <Icon name="verified" />}
      {name}
    </span>
  );
}

/** Which module announces something by itself, if one does. */
function moduleOf(service: Service): string | undefined {
  return service.trust === 'own'
    ? Object.keys(rooms).find((id) => id === service.id || rooms[id]!.announces?.(service))
    : undefined;
}

/** Takes a service of this node off the list; what a module shares is set there. */
function StopSharing({ service }: { service: Service }) {
  const t = services();
  const operator = useMay('operator');
  if (!operator || service.trust !== 'own') return null;
  const module = moduleOf(service);
  if (module) {
    return (
      <a class="button" href={link('modules', module)}>
        {t.managed}
      </a>
    );
  }
  const stop = async () => {
    const go = onwards();
    if (await ask(t.stopSharing, t.stopSharingLoses(service.name), t.stopSharing)) {
      await call('DELETE', path`/v1/announcements/${service.id}`);
      go('services');
    }
  };
  return <Button onClick={stop}>{t.stopSharing}</Button>;
}

/** The one click by which a service is used. */
function Use({ service }: { service: Service }) {
  const t = services();
  const operator = useMay('operator');
  const first = service.endpoints[0];
  const [module, word] =
    Object.entries(rooms)
      .map(([id, room]) => [id, room.uses?.(service, operator)])
      .find(([, word]) => word) ?? [];
  if (module && service.trust !== 'own') {
    return (
      <a class="button primary" href={link('modules', module)}>
        {word}
      </a>
    );
  }
  const endpoint = service.endpoints.find(({ url }) => webAddress(url));
  const url = wayTo(endpoint?.url, service.by_name)?.href;
  if (url && service.type !== 'proxy3') {
    return (
      <a
        class="button primary"
        href={url}
        target="_blank"
        rel="noopener noreferrer"
        onClick={() => noteUse(service)}
      >
        <Icon name="open" />
        {t.open}
      </a>
    );
  }
  return first ? <Copy text={`${first.host}:${first.port}`} label={t.copyAddress} /> : null;
}

function One({ node, id }: { node: string; id: string }) {
  const t = services();
  const live = useLive<Service>(path`/v1/services/${node}/${id}`, ['service', 'member']);
  return (
    <>
      <Back to={['services']}>{t.back}</Back>
      <Await live={live} title={id}>
        {(service) => (
          <Page
            title={service.name}
            lead={service.description}
            actions={
              <>
                <StopSharing service={service} />
                <Use service={service} />
              </>
            }
          >
            <div class="grid">
              <Card title={common().state} more={<State state={service.health.state} />}>
                <Facts
                  facts={[
                    [t.evidence, said(service.health.evidence, service.health.evidence_said)],
                    [t.type, service.type],
                    [
                      t.announcedBy,
                      <>
                        <a href={link('network', service.node)}>{service.node}</a>{' '}
                        <Trust service={service} />
                      </>,
                    ],
                    [
                      t.near,
                      service.rtt_ms === undefined ? '–' : `${number(service.rtt_ms, 1)} ms`,
                    ],
                    [t.age, ago(service.age_seconds)],
                    [t.neighbours, <Reach service={service} />],
                  ]}
                />
                {service.seen_by_others && <SeenLine past={service.seen_by_others} />}
              </Card>
              <Card title={t.reasons}>
                <ul class="plain">
                  {(service.reasons_said ?? []).map((reason) => (
                    <li>{said(reason.text, reason.said)}</li>
                  ))}
                </ul>
              </Card>
              <Card title={t.endpoints}>
                {service.elsewhere && <p>{t.elsewhereMeans(service.node)}</p>}
                <ul class="list">
                  {service.endpoints.map((endpoint) => (
                    <li>
                      <code class="grow clip">{endpoint.url}</code>
                      <Copy text={endpoint.url} />
                    </li>
                  ))}
                </ul>
              </Card>
              {Object.keys(service.attributes).length > 0 && (
                <Card title={t.attributes}>
                  <Facts
                    facts={Object.entries(service.attributes).map(([key, value]) => [
                      key,
                      <code class="wrap">{value}</code>,
                    ])}
                  />
                </Card>
              )}
            </div>
          </Page>
        )}
      </Await>
    </>
  );
}
