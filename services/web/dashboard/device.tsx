/** Says whether this device opens the node's name, and leads through router and certificate if not. */
import { language } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { usePoll } from 'cloudy/probe';
import type { Module } from 'cloudy/types';
import { Await, Copy, State } from 'cloudy/ui';
import { CodeOf } from 'cloudy/ui/qr';
import { Way } from 'cloudy/ui/way';
import { device } from './device.lang';
import { web } from './web.lang';

interface Setup {
  zone: string;
  address: string;
  page: string;
  needs_root: boolean;
  resolves: boolean;
}

export function ThisDevice({ url, works }: { url: string; works: boolean | undefined }) {
  const t = device();
  const live = useLive<Setup>('/v1/modules/web/device-setup', ofModule('web'));
  usePoll(!works && !live.value?.resolves, live.reload);
  const [state, word] = works
    ? ['ok', t.works]
    : works === false
      ? ['warning', t.notHere]
      : ['waiting', t.trying];
  return (
    <div class="flow">
      <p class="row" role="status">
        <strong class="wrap">{new URL(url).hostname}</strong> <State state={state} word={word} />
      </p>
      <Await live={live}>
        {(setup) => (
          <>
            {works === false && (setup.resolves ? <p>{t.routerWorks}</p> : <Router {...setup} />)}
            {setup.needs_root && (
              <>
                <h3>{t.certificate}</h3>
                <p>{t.certificateHow}</p>
                <p>
                  <a class="button" href={setup.page + language()} target="_blank" rel="noopener">
                    {web().phones}
                  </a>
                </p>
                {works && <CodeOf text={setup.page + language()} label={web().scan} />}
              </>
            )}
            {works === false && <p class="dim">{t.privateDns}</p>}
          </>
        )}
      </Await>
    </div>
  );
}

/** A router that asks a DNS server which does not answer leaves its devices without names. */
function Router(setup: Setup) {
  const t = device();
  const live = useLive<{ modules: Module[] }>('/v1/modules', ['module']);
  return (
    <Await live={live}>
      {({ modules }) =>
        modules.some((one) => one.id === 'bind' && !one.serving) ? (
          <p>
            {t.noDns} <Way to={['modules', 'bind']} word={t.toDns} />
          </p>
        ) : (
          <RouterSteps {...setup} />
        )
      }
    </Await>
  );
}

function RouterSteps({ zone, address }: Setup) {
  const t = device();
  const routers: Record<string, [how: string, value: string][]> = {
    OpenWrt: [
      [t.openWrt, `/${zone}/${address}`],
      [t.openWrtRebind, zone],
    ],
    MikroTik: [
      [
        t.mikroTik,
        `/ip dns static add name=${zone} type=FWD match-subdomain=yes forward-to=${address}`,
      ],
    ],
    airOS: [[`${t.airOs} ${t.depends}`, address]],
    'FRITZ!Box': [
      [`${t.fritz} ${t.depends}`, address],
      [t.fritzRebind, zone],
    ],
    [t.other]: [[`${t.otherHow} ${t.depends}`, address]],
  };
  return (
    <>
      <h3>{t.router}</h3>
      <p>{t.routerHow}</p>
      {Object.entries(routers).map(([name, steps]) => (
        <details key={name}>
          <summary>{name}</summary>
          {steps.map(([how, value]) => (
            <div key={how}>
              <p>{how}</p>
              <p class="row">
                <code class="wrap">{value}</code> <Copy text={value} />
              </p>
            </div>
          ))}
        </details>
      ))}
    </>
  );
}
