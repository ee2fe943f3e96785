/** Box care: updates, the address, disks, time zone and power of the machine. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { call, path } from '../api';
import { app } from '../app.lang';
import { bytes } from '../i18n';
import { useLive } from '../live';
import { plain } from '../plain';
import { useMay } from '../session';
import type { Box, BoxDisk } from '../types';
import { ask, Await, Button, Card, Page, State, toast } from '../ui';
import { box as words } from './box.lang';
import { care, CareOff } from './needs';
import { Ask } from './remedies';

const TRIAL_MILLIS = 5 * 60_000;

export function BoxPage() {
  const t = words();
  const admin = useMay('admin');
  const operator = useMay('operator');
  const live = useLive<Box>(operator ? '/v1/box' : undefined, ['job']);
  return (
    <Page title={app().pages.care} lead={t.lead}>
      {!admin && <p class="dim">{t.onlyAdmins}</p>}
      {operator && (
        <Await live={live}>
          {(box) =>
            box.enabled ? (
              <fieldset class="bare care" disabled={!admin}>
                <div class="grid">
                  <Updates box={box} />
                  <Address box={box} reload={live.reload} />
                  <Card
                    title={t.disks}
                    wide
                    more={
                      <Button kind="quiet" onClick={() => care('disks/check')}>
                        {t.check}
                      </Button>
                    }
                  >
                    <ul class="list">
                      {box.disks.map((disk) => (
                        <Disk key={disk.identity} disk={disk} />
                      ))}
                    </ul>
                  </Card>
                  <TimeZone box={box} reload={live.reload} />
                  <Restarts box={box} />
                </div>
              </fieldset>
            ) : (
              <div class="waits">
                <CareOff />
              </div>
            )
          }
        </Await>
      )}
    </Page>
  );
}

function Line({
  name,
  detail,
  children,
}: {
  name: ComponentChildren;
  detail: ComponentChildren;
  children: ComponentChildren;
}) {
  return (
    <li class="tall">
      <div class="subject">
        <strong>{name}</strong>
        <p class="dim">{detail}</p>
      </div>
      <div class="row">{children}</div>
    </li>
  );
}

/** A button that asks first. `away` is told after an action that cuts this page off. */
function Sure({
  word,
  loses,
  action,
  away,
}: {
  word: string;
  loses: string;
  action: string;
  away?: string;
}) {
  const press = async () => {
    if (!(await ask(word, loses, word))) return;
    await care(action);
    if (away) toast(away);
  };
  return <Button onClick={press}>{word}</Button>;
}

function Updates({ box }: { box: Box }) {
  const t = words();
  const daily = box.automatic_updates;
  const gap = box.not_updated.length > 0 ? t.notUpdated(box.not_updated.join(', ')) : '';
  const source = box.repository ? t.from(box.repository) : t.noRepository;
  return (
    <Card title={t.updates} wide>
      <ul class="list">
        <Line name={t.security} detail={`${daily ? t.daily : t.manual} ${gap}`.trim()}>
          <Button onClick={() => care('updates').then(() => toast(t.updated))}>
            {t.updateNow}
          </Button>
          <Button kind="quiet" onClick={() => care('updates/automatic', { enabled: !daily })}>
            {daily ? t.dailyOff : t.dailyOn}
          </Button>
        </Line>
        <Line name="Cloudy" detail={box.newer ? t.newer(box.newer) : source}>
          {box.repository && (
            <Sure word={t.upgrade} loses={t.upgradeLoses} action="upgrade" away={t.comeBack} />
          )}
        </Line>
      </ul>
    </Card>
  );
}

/** This page at another address. A name may still lead to the old one. */
function pageAt(address: string): string {
  return `${location.protocol}//${address}:${location.port || 7000}/#/box`;
}

function Address({ box, reload }: { box: Box; reload: () => Promise<void> }) {
  const t = words();
  const [tried, setTried] = useState('');
  const mode = box.address_mode as 'automatic' | 'trial' | 'fixed' | 'unmanaged';
  const moving = tried !== '' && tried !== box.address;
  const fix = (address: string) =>
    care('address', { address }).then(() => {
      setTried(address);
      setTimeout(() => setTried(''), TRIAL_MILLIS);
    });
  return (
    <Card title={t.address} wide>
      <ul class="list">
        <Line name={moving ? tried : box.address} detail={moving ? t.moving : t[mode]}>
          {moving && (
            <a class="button primary" href={pageAt(tried)}>
              {tried}
            </a>
          )}
          {mode === 'trial' && !moving && (
            <Button kind="primary" onClick={() => care('address/confirm')}>
              {t.keep}
            </Button>
          )}
          {mode === 'fixed' && (
            <Sure word={t.release} loses={t.releaseLoses} action="address/automatic" />
          )}
        </Line>
      </ul>
      {box.former_address && (
        <div class="waits">
          <p>{t.changed(box.former_address)}</p>
          <Button onClick={() => call('POST', '/v1/box/address/accept', {}).then(reload)}>
            {t.accept}
          </Button>
        </div>
      )}
      {mode === 'automatic' && !moving && (
        <Ask
          label={t.wanted}
          hint={t.wantedHint}
          filled={box.former_address ?? box.address}
          word={t.fix}
          send={fix}
        />
      )}
    </Card>
  );
}

function Disk({ disk }: { disk: BoxDisk }) {
  const t = words();
  const name = `${plain(disk.title)}, ${bytes(disk.size)}`;
  const files = disk.files.length > 0 ? ` (${bytes(disk.used)}: ${disk.files.join(', ')})` : '';
  const contents =
    disk.contents.length > 0 ? t.holds(plain(disk.contents.join(', ') + files)) : t.blank;
  const health = disk.health as 'ok' | 'hot' | 'worn' | 'failing' | 'unknown';
  const erase = async () => {
    if (!(await ask(t.eraseTitle(name), `${contents} ${t.eraseLoses}`, t.erase))) return;
    await care(path`disks/${disk.name}/erase`, { identity: disk.identity });
  };
  const eject = async () => {
    await care(path`disks/${disk.name}/eject`, { identity: disk.identity });
    toast(t.ejected);
  };
  return (
    <Line name={name} detail={disk.used_by ? t.inUse(plain(disk.used_by)) : contents}>
      <State state={health === 'worn' || health === 'hot' ? 'warning' : health} word={t[health]} />
      {disk.ejectable && <Button onClick={eject}>{t.eject}</Button>}
      {!disk.used_by && (
        <Button kind="danger" onClick={erase}>
          {t.erase}
        </Button>
      )}
    </Line>
  );
}

function TimeZone({ box, reload }: { box: Box; reload: () => Promise<void> }) {
  const t = words();
  const here = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const bare = (zone: string) => zone.replace('Etc/', '');
  const set = (zone: string) => care('time-zone', { zone }).then(reload);
  return (
    <Card title={t.zone} wide>
      <ul class="list">
        <Line name={box.time_zone} detail={t.zoneIs}>
          {bare(here) !== bare(box.time_zone) && (
            <Button onClick={() => set(here)}>{t.useZone(here)}</Button>
          )}
        </Line>
      </ul>
      <details>
        <summary>{t.otherZone}</summary>
        <Ask
          label={t.zone}
          hint="Europe/Madrid, Atlantic/Canary, America/Bogota…"
          word={t.setZone}
          send={set}
        />
      </details>
    </Card>
  );
}

function Restarts({ box }: { box: Box }) {
  const t = words();
  return (
    <Card title={t.system} wide>
      <ul class="list">
        <Line
          name={t.machine}
          detail={
            box.reboot_needed ? <State state="warning" word={t.rebootNeeded} /> : t.rebootNotNeeded
          }
        >
          <Sure word={t.reboot} loses={t.rebootLoses} action="reboot" away={t.comeBack} />
          <Sure word={t.powerOff} loses={t.powerOffLoses} action="poweroff" away={t.poweredOff} />
        </Line>
        <Line name="Docker" detail={box.docker_granted ? t.docker : t.noDocker}>
          {box.docker_granted ? (
            <Sure word={t.restartDocker} loses={t.restartDockerLoses} action="docker/restart" />
          ) : (
            <Sure word={t.grant} loses={t.grantLoses} action="docker" away={t.comeBack} />
          )}
        </Line>
      </ul>
    </Card>
  );
}
