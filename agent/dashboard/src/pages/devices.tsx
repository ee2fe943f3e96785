/** The passwords by which apps on phones pass the front door. */
import { useRef, useState } from 'preact/hooks';
import type { DeviceAdded, DeviceList, DeviceLogin } from '../types';
import { call, path } from '../api';
import { useLive } from '../live';
import { ask, Button, Card, Copy, Field } from '../ui';
import { Used } from './factors';
import { factors } from './factors.lang';
import { people } from './people.lang';

export function Devices() {
  const t = { ...people(), ...factors() };
  const live = useLive<DeviceList>('/v1/devices');
  const name = useRef<HTMLInputElement>(null);
  const [made, setMade] = useState<DeviceAdded>();
  const add = async () => {
    if (!name.current!.reportValidity()) return;
    setMade(await call<DeviceAdded>('POST', '/v1/devices', { name: name.current!.value }));
    if (name.current) name.current.value = '';
    await live.reload();
  };
  const revoke = async (one: DeviceLogin) => {
    if (await ask(t.revoke, t.revokeLoses(one.name), t.revoke)) {
      await call('DELETE', path`/v1/devices/${one.owner}/${one.name}`);
      setMade(undefined);
      await live.reload();
    }
  };
  return (
    <Card title={t.devices}>
      <p class="dim">
        {t.devicesLead} {t.perApp}
      </p>
      <ul class="list">
        {live.value?.devices.map((one) => (
          <li key={`${one.owner}/${one.name}`}>
            <span class="grow">
              <strong>{one.name}</strong>{' '}
              <span class="dim">
                {one.owner}; {one.remembered ? t.remembered : <Used time={one.used} />}
              </span>
            </span>
            <Button kind="danger" onClick={() => revoke(one)}>
              {t.revoke}
            </Button>
          </li>
        ))}
      </ul>
      {made && (
        <div role="status">
          <p>{t.made}</p>
          <p class="row">
            <code class="wrap">{made.password}</code>
            <Copy text={made.password} />
          </p>
        </div>
      )}
      <Field label={t.device}>
        <input ref={name} required maxLength={64} />
      </Field>
      <Button kind="primary" onClick={add}>
        {t.make}
      </Button>
    </Card>
  );
}
