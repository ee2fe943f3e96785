/** Home: one's own apps, what needs somebody, and what neighbours offer. */

import { useLive } from '../live';
import { plain } from '../plain';
import { link } from '../router';
import { useMay } from '../session';
import type { Agent, GuideState, Member, Module, Service } from '../types';
import { Await, Card, Empty, Icon, Page } from '../ui';
import { Wall } from '../ui/tile';
import { useAlone } from './alone';
import { Attention } from './attention';
import { MyApps, useInstalled, wayTo } from './myapps';
import { overview } from './overview.lang';
import { INFRASTRUCTURE, Recent } from './recent';
import { noteUse, usedFirst } from './used';

const NEARBY = 4;
/** How many are read for these: one's own are among them, and those that are used. */
const LOOKED_AT = 60;

export function Overview() {
  const t = overview();
  const operator = useMay('operator');
  const guide = useLive<GuideState>(useMay('admin') ? '/v1/guide' : undefined);
  const alone = useAlone();
  const agent = useLive<Agent>('/v1/agent');
  const installed = useInstalled();
  const apps = installed.value?.installed ?? [];
  const modules = useLive<{ modules: Module[] }>('/v1/modules', ['module']).value?.modules ?? [];
  return (
    <Page
      title={t.title}
      actions={
        <>
          {guide.value?.open && (
            <a class="button primary" href={link('start')}>
              {t.guide}
            </a>
          )}
          <a class="button quiet" href={link('stacks')}>
            {t.manage}
          </a>
          {operator && (
            <a class="button" href={link('apps')}>
              <Icon name="plus" />
              {t.add}
            </a>
          )}
        </>
      }
    >
      <MyApps installed={installed} modules={modules} />
      <Await live={agent}>
        {({ name }) => (
          <>
            <Attention node={name} apps={apps} modules={modules} />
            {!alone && <Nearby node={name} />}
            <Recent node={name} apps={apps} modules={modules} />
          </>
        )}
      </Await>
    </Page>
  );
}

function Nearby({ node }: { node: string }) {
  const t = overview();
  const live = useLive<{ services: Service[] }>(`/v1/services?health=ok&limit=${LOOKED_AT}`, [
    'service',
    'member',
  ]);
  return (
    <Card
      title={t.nearby}
      more={
        <a class="button quiet" href={link('services')}>
          {t.allServices}
        </a>
      }
    >
      <Await live={live}>
        {({ services }) => {
          const others = usedFirst(
            services
              .filter((one) => one.node !== node && isForPeople(one))
              .sort((a, b) => +!pageOf(a) - +!pageOf(b)),
          );
          return others.length === 0 ? (
            <Empty title={t.nearbyNone}>{t.nearbyNoneHow}</Empty>
          ) : (
            <ul class="covers">
              {others.slice(0, NEARBY).map((one) => (
                <Cover key={`${one.node}/${one.id}`} service={one} />
              ))}
            </ul>
          );
        }}
      </Await>
    </Card>
  );
}

/** What nodes say to each other is kept from guests, and has no page. */
const isForPeople = (service: Service) =>
  !INFRASTRUCTURE.includes(service.type) &&
  (service.attributes?.guests !== 'no' || pageOf(service));

/** What a browser shows of a service; a proxy has an address of the web, and no page. */
function pageOf(service: Service): string | undefined {
  const isPage = !['proxy3', 'copies', 'registry', 'cloudy-video'].includes(service.type);
  return isPage ? wayTo(service.endpoints[0]?.url, service.by_name)?.href : undefined;
}

function Cover({ service }: { service: Service }) {
  const url = pageOf(service);
  const found = useLive<{ members: Member[] }>(
    `/v1/members?name=${encodeURIComponent(service.node.replace(/[^\w -]/g, '.'))}`,
  );
  const title = found.value?.members.find((one) => one.name === service.node)?.tags['cloudy-title'];
  return (
    <li>
      <a
        {...(url
          ? { href: url, target: '_blank', rel: 'noopener noreferrer' }
          : { href: link('services', service.node, service.id) })}
        onClick={() => noteUse(service)}
      >
        <Wall name={service.name} tile={64} />
        {service.name}
        <small>{plain(title || service.node)}</small>
      </a>
    </li>
  );
}
