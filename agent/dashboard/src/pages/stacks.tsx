/** Everything that runs in containers here: stacks, single containers, images and volumes. */
import { useLive } from '../live';
import { briefly } from '../offline';
import { link, type Place } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Engine, Stack } from '../types';
import { Await, Empty, Failure, Page, State, Tabs, wordOf } from '../ui';
import { apps } from './apps.lang';
import { ContainerPage, Containers } from './container';
import { containers } from './containers.lang';
import { Images, Volumes } from './images';
import { stateWord, useInstalled } from './myapps';
import { NewStack } from './newstack';
import { Picture } from '../ui/tile';
import { overview } from './overview.lang';
import { StackPage } from './stack';

export function Stacks({ place }: { place: Place }) {
  const t = containers();
  const [, tab = 'stacks', name, part] = place.parts;
  const operator = useMay('operator');
  const engine = useLive<Engine>('/v1/engine', ['engine']);
  if (tab === 'of' && name) return <StackPage name={name} part={part} key={name} />;
  if (tab === 'container' && name) return <ContainerPage id={name} key={name} />;
  const tabs: [string, string][] = [
    ['containers', t.single],
    ['images', t.images],
    ['volumes', t.volumes],
  ];
  const isTechnical = tabs.some(([name]) => name === tab);
  const state = engine.value;
  return (
    <Page title={isTechnical ? t.title : t.manage} lead={t.lead}>
      {isTechnical && <Tabs page="stacks" label={t.title} tabs={tabs} now={tab} />}
      {engine.error !== undefined ? (
        <Failure error={engine.error} />
      ) : state && state.state !== 'ok' ? (
        <Empty title={t.noEngine}>{said(state.reason ?? '', state.reason_said)}</Empty>
      ) : tab === 'containers' ? (
        <Containers />
      ) : tab === 'images' ? (
        <Images />
      ) : tab === 'volumes' ? (
        <Volumes />
      ) : tab === 'new' && operator ? (
        <NewStack swarm={!!state?.manages_swarm} />
      ) : (
        <All />
      )}
    </Page>
  );
}

function All() {
  const t = containers();
  const live = useLive<{ stacks: Stack[] }>('/v1/stacks', ['container', 'job']);
  const installed = useInstalled().value?.installed;
  const own = (name: string) => installed?.find((one) => one.name === name);
  const operator = useMay('operator');
  return (
    <>
      {operator && (
        <div class="row">
          <a class="button primary" href={link('apps')}>
            {overview().add}
          </a>
          <a class="button" href={link('stacks', 'new')}>
            {t.make}
          </a>
        </div>
      )}
      <Await live={live}>
        {({ stacks }) =>
          stacks.length === 0 ? (
            <Empty title={t.noStacks}>{t.noStacksHow}</Empty>
          ) : (
            <ul class="tiles">
              {stacks.map((stack) => (
                <li class="tile" key={stack.name}>
                  <div class="row">
                    <Picture
                      name={stack.name}
                      title={own(stack.name)?.title ?? stack.name}
                      src={own(stack.name)?.icon}
                    />
                    <a class="tile-name grow" href={link('stacks', 'of', stack.name)}>
                      {stack.name}
                    </a>
                    <State state={stack.state} word={stateWord(stack)} />
                  </div>
                  <p class="meta">
                    {!stack.managed && <span class="chip">{t.notManaged}</span>}
                    {stack.changed && !stack.install_failed && (
                      <span class="chip">{t.changed}</span>
                    )}
                    {stack.app?.newest && (
                      <span class="chip">{apps().available(stack.app.newest)}</span>
                    )}
                    {(stack.services ?? []).map((service) => (
                      <span class="chip">
                        {service.name}: {wordOf(service.state)}
                      </span>
                    ))}
                  </p>
                  {stack.problem && <p class="dim">{briefly(stack.problem, stack.problem_said)}</p>}
                </li>
              ))}
            </ul>
          )
        }
      </Await>
    </>
  );
}
