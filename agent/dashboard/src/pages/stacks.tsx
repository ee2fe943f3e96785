/** Everything that runs in containers here: stacks, single containers, images and volumes. */
import { useRef, useState } from 'preact/hooks';
import { common } from '../common.lang';
import { begin } from '../jobs';
import { useLive } from '../live';
import { briefly } from '../offline';
import { link, onwards, type Place } from '../router';
import { said } from '../said';
import { useMay } from '../session';
import type { Engine, Stack } from '../types';
import { Await, Button, Card, Empty, Failure, Field, Page, State, Tabs, wordOf } from '../ui';
import { apps } from './apps.lang';
import { ContainerPage, Containers } from './container';
import { containers } from './containers.lang';
import { Images, Volumes } from './images';
import { Decision, useCheck } from './decision';
import { stateWord, useInstalled } from './myapps';
import { Picture } from '../ui/tile';
import { overview } from './overview.lang';
import { StackPage } from './stack';
import { Refusals } from './stackfiles';

const EXAMPLE = `services:
  web:
    image: nginx:stable
    ports:
      - "8080:80"
    restart: unless-stopped
`;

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

function NewStack({ swarm }: { swarm: boolean }) {
  const t = containers();
  const name = useRef<HTMLInputElement>(null);
  const [text, setText] = useState(EXAMPLE);
  const [shared, share] = useState(false);
  const decision = useCheck();
  const files = { 'compose.yaml': text };
  const check = async () =>
    name.current!.reportValidity()
      ? decision.check(name.current!.value, files, shared)
      : Promise.resolve(undefined);
  const make = async () => {
    const go = onwards();
    const answers = await check();
    if (!answers) return;
    const job = await begin('POST', '/v1/stacks', {
      name: name.current!.value,
      files,
      ...answers,
      ...(shared && { swarm: true }),
    });
    go('stacks', 'of', job.object);
  };
  return (
    <Card title={t.make} wide>
      <Field label={t.stackName}>
        <input ref={name} required pattern="[a-z0-9][a-z0-9_\-]{0,62}" autocapitalize="none" />
      </Field>
      <Field label={t.files}>
        <textarea
          class="code"
          rows={16}
          spellcheck={false}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Field>
      {swarm && (
        <label class="tick">
          <input
            type="checkbox"
            checked={shared}
            onChange={(event) => share(event.currentTarget.checked)}
          />
          {t.inSwarm}
        </label>
      )}
      <Refusals found={decision.plan?.refusals} files={files} />
      <Decision {...decision} />
      <div class="row end">
        <a class="button" href={link('stacks')}>
          {common().cancel}
        </a>
        <Button onClick={check}>{t.check}</Button>
        <Button kind="primary" onClick={make}>
          {t.saveStack}
        </Button>
      </div>
    </Card>
  );
}
