/** The guide's first step: the store's first apps, until one is installed. */
import { language } from '../i18n';
import { useLive } from '../live';
import { plain } from '../plain';
import { useOpens } from '../probe';
import type { Step } from '../rooms';
import { link } from '../router';
import type { AppSummary } from '../types';
import { State } from '../ui';
import { Way } from '../ui/way';
import { AppIcon } from './appicon';
import { Entrance, stateWord, useInstalled } from './myapps';
import { start } from './start.lang';

const SHOWN = 4;
/** Some of these may not fit this box. */
const LOOKED_AT = 12;

export function useFirstApp(): Step {
  const t = start();
  const all = useInstalled().value?.installed;
  const app = all?.find((one) => one.state === 'ok') ?? all?.[0];
  const isByNameOnly = app?.url === app?.by_name && app?.url?.startsWith('https:');
  const works = useOpens(isByNameOnly ? app?.url : undefined);
  return {
    order: 10,
    title: t.app,
    done: app?.state === 'ok' && (!isByNameOnly || works === true),
    body: app ? (
      <div class="row">
        <a href={link('stacks', 'of', app.name)}>{plain(app.title)}</a>
        <State state={app.state} word={stateWord(app)} />
        <Entrance app={app} />
      </div>
    ) : (
      all && <Suggested />
    ),
  };
}

function Suggested() {
  const t = start();
  const live = useLive<{ apps: AppSummary[] }>(
    `/v1/apps?lang=${language()}&order=use&limit=${LOOKED_AT}`,
  );
  const apps = (live.value?.apps ?? []).filter((app) => app.fits).slice(0, SHOWN);
  return (
    <>
      <p>{t.appHow}</p>
      <ul class="list">
        {apps.map((app) => (
          <li key={`${app.catalogue}/${app.id}`}>
            <AppIcon app={app} />
            <a class="grow suggested" href={link('apps', 'of', app.catalogue, app.id)}>
              <strong>{app.title}</strong>
              <small>{app.tagline}</small>
            </a>
          </li>
        ))}
      </ul>
      <Way to={['apps']} word={t.chooseApp} />
    </>
  );
}
