/** Who may open the web sites of a stack that have a name at the node's front door. */
import { useRef, useState } from 'preact/hooks';
import { call, get, path } from 'cloudy/api';
import { begin, useWorkOn } from 'cloudy/jobs';
import { ofModule, useLive } from 'cloudy/live';
import { Invited, type Invitation } from 'cloudy/pages/inviteuser';
import { enable } from 'cloudy/pages/needs';
import { opens, useOpens } from 'cloudy/probe';
import { useMay } from 'cloudy/session';
import type { Stack, StackPortList, UserInvited } from 'cloudy/types';
import { ask, Button, Card, Field, toast } from 'cloudy/ui';
import { access } from './access.lang';
import { Logins } from './logins';
import { Ports } from './ports';

const CHANGES = ofModule('web');
/** The role that everybody of the household has at least. */
const FAMILY = 'guest';

interface Rule {
  logins: string[];
  groups: string[];
}

interface Site {
  id: string;
  title: string;
  url: string;
  home?: string;
  stack?: string;
  around?: boolean;
  closed?: boolean;
  own_login?: boolean;
  allow?: Rule;
}

/** Of a stack that is stopped, or that has a web port and no labels. */
type Unserved = Pick<Site, 'id' | 'stack' | 'allow'>;

type Who = 'everybody' | 'people' | 'some';

export default function AccessCard({ stack }: { stack: string }) {
  const live = useLive<{ modules: { id: string; phase: string }[] }>('/v1/modules', CHANGES);
  const runs = live.value?.modules.some(({ id, phase }) => id === 'web' && phase === 'running');
  return runs ? <Sites stack={stack} /> : null;
}

function Sites({ stack }: { stack: string }) {
  const t = access();
  const live = useLive<{ sites: Site[]; unserved: Unserved[] }>('/v1/modules/web/sites', CHANGES);
  const [invited, show] = useState<Invitation>();
  const unserved = (live.value?.unserved ?? []).map(
    (site): Site => ({ ...site, title: stack, url: '', around: !site.allow }),
  );
  const sites = [...(live.value?.sites ?? []), ...unserved].filter((site) => site.stack === stack);
  if (sites.length === 0) return null;
  return (
    <Card title={t.title}>
      {sites.map((site) => (
        <Access key={site.id + JSON.stringify(site.allow)} site={site} show={show} />
      ))}
      {invited && <Invited invited={invited} />}
      {sites.some((site) => site.allow) && (
        <Ports stack={stack} beforeClosing={() => requireName(sites.find((site) => site.around))} />
      )}
    </Card>
  );
}

/** Once its port is closed, the proxy is the only way in: by name, or on the home network. */
async function requireName(site?: Site) {
  if (!site?.around) return;
  const proxy = await get<{ url: string; home?: string }>('/v1/modules/web/certificate');
  if (proxy.home || (await opens(site.url || proxy.url))) return;
  const t = access();
  if (!(await ask(t.atHome, t.atHomeHow, t.atHome))) throw t.lockedOut;
  await enable('web', { home: { enabled: true } });
}

/** Shows as a job how its containers are recreated, with their ports closed or open again. */
async function followPorts(stack: string) {
  const at = path`/v1/stacks/${stack}/ports`;
  // A single container is no stack.
  const ports = await get<StackPortList>(at).catch(() => undefined);
  if (ports?.pending) await begin('POST', at);
}

function Reopen({ stack }: { stack: string }) {
  const isApp = useLive<Stack>(path`/v1/stacks/${stack}`).value?.app !== undefined;
  return useMay('operator') && isApp ? (
    <p>
      <Button onClick={() => begin('DELETE', path`/v1/stacks/${stack}/by-door`)}>
        {access().reopen}
      </Button>
    </p>
  ) : null;
}

/** For clients that cannot pass the box's login, such as a television. */
function OwnLogin({ site }: { site: Site }) {
  const t = access();
  const admin = useMay('admin');
  const set = async (enabled: boolean) => {
    if (enabled && !(await ask(t.ownLogin, t.ownLoginRisk, t.ownLoginOn))) return;
    await call('PUT', path`/v1/modules/web/sites/${site.id}/own-login`, { enabled });
    toast(t.saved);
  };
  return !admin && !site.own_login ? null : (
    <details class="spaced" open={site.own_login}>
      <summary>{t.ownLogin}</summary>
      <p class={site.own_login ? undefined : 'dim'}>
        {site.own_login ? t.ownLoginIsOn(site.home ?? '') : t.ownLoginHint}
      </p>
      {admin && (
        <Button onClick={() => set(!site.own_login)}>
          {site.own_login ? t.ownLoginOff : t.ownLoginOn}
        </Button>
      )}
    </details>
  );
}

function whoOf(rule?: Rule): Who {
  if (!rule) return 'everybody';
  return rule.logins.length + rule.groups.length === 0 ? 'people' : 'some';
}

function Access({ site, show }: { site: Site; show: (invited: Invitation) => void }) {
  const t = access();
  const admin = useMay('admin');
  const form = useRef<HTMLFormElement>(null);
  const [who, setWho] = useState(whoOf(site.allow));
  const shown = useOpens(site.home && site.url) ? site.url : (site.home ?? site.url);
  // Its port could not be closed while other work on it goes on.
  const mustWait = useWorkOn(site.stack!).length > 0 && !site.allow && site.around === true;
  const hasFamily = whoOf(site.allow) === 'people' || site.allow?.groups.includes(FAMILY);
  const groups = site.allow?.groups.filter((group) => group !== FAMILY) ?? [];
  const friend = useRef<HTMLInputElement>(null);
  const save = async () => {
    const given = new FormData(form.current!);
    const lines = (name: string) =>
      given
        .getAll(name)
        .flatMap((text) => String(text).split('\n'))
        .map((word) => word.trim())
        .filter(Boolean);
    const rule = {
      logins: [...new Set(lines('logins'))],
      groups: [...new Set(lines('groups'))],
    };
    if (who === 'some' && whoOf(rule) === 'people') {
      throw t.nobody;
    }
    const everybody = who === 'everybody';
    if (!everybody && !site.allow) await requireName(site);
    await call('PUT', path`/v1/modules/web/sites/${site.id}/access`, { everybody, ...rule });
    toast(t.saved);
    await followPorts(site.stack!);
  };
  const inviteFriend = async () => {
    if (!friend.current!.reportValidity()) return;
    const at = path`/v1/modules/web/sites/${site.id}/friends`;
    const added = await call<Pick<UserInvited, 'login' | 'code' | 'expires'>>('POST', at, {
      name: friend.current!.value,
    });
    if (added.code) show({ ...added, role: 'guest' });
    else toast(t.saved);
  };
  return (
    <form class="narrow" noValidate ref={form} onSubmit={(event) => event.preventDefault()}>
      {site.closed && <p class="remedy">{t.closed}</p>}
      <Field label={site.title} hint={shown && <a href={shown}>{shown}</a>}>
        <select
          value={who}
          disabled={!admin}
          onChange={(event) => setWho(event.currentTarget.value as Who)}
        >
          <option value="everybody">{t.everybody}</option>
          <option value="people">{t.people}</option>
          <option value="some">{t.some}</option>
        </select>
      </Field>
      {who === 'some' && (
        <>
          <label class="tick">
            <input
              type="checkbox"
              name="groups"
              value={FAMILY}
              disabled={!admin}
              defaultChecked={hasFamily}
            />
            {t.people}
          </label>
          <Logins listed={site.closed ? [] : (site.allow?.logins ?? [])} />
          <details class="field" open={groups.length > 0}>
            <summary>{t.groups}</summary>
            <Field label={t.groups} hint={t.groupsHint}>
              <textarea name="groups" rows={2} disabled={!admin} defaultValue={groups.join('\n')} />
            </Field>
          </details>
        </>
      )}
      {who !== 'everybody' && !site.allow && site.around && <p class="dim">{t.around}</p>}
      {!site.allow && !site.around && <Reopen stack={site.stack!} />}
      {admin && (
        <Button type="submit" disabled={mustWait} onClick={() => save()}>
          {t.save}
        </Button>
      )}
      {admin && site.allow && (
        <div class="spaced">
          <Field label={t.friend} hint={t.friendHint}>
            <input ref={friend} required autocapitalize="none" />
          </Field>
          <Button icon="share" disabled={mustWait} onClick={inviteFriend}>
            {t.invite}
          </Button>
        </div>
      )}
      {site.allow && site.home && <OwnLogin site={site} />}
    </form>
  );
}
