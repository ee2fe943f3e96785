/** A device is added by name, address and community; those that others have heard of are offered. */
import { useRef, useState } from 'preact/hooks';
import { call, get } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import { ask, Button, Card, Failure, Field, toast } from 'cloudy/ui';
import { graphs } from './graphs.lang';
import { Few, Line } from './lines';
import { BASE, type Device, nameIn, nameOf, open } from './types';

interface Heard {
  name: string;
  address: string;
  device: string;
  port: string;
}

interface Entry {
  id: string;
  credential?: string;
  community_file?: string;
}

interface Config {
  devices: { id: string }[];
  credentials: object[];
}

const CONFIG = `${BASE}/config`;
const NOTHING = { name: '', address: '', community: '' };

async function add(wanted: typeof NOTHING) {
  const { id, credential, community_file } = await call<Entry>('POST', `${BASE}/entries`, wanted);
  const config = await get<Config>(CONFIG);
  const device = {
    id,
    title: wanted.name.trim(),
    address: wanted.address.trim(),
    credential,
  };
  await call('PUT', CONFIG, {
    ...config,
    devices: [...config.devices, device],
    credentials: [
      ...config.credentials,
      ...(community_file ? [{ name: credential, community_file }] : []),
    ],
  });
}

export function AddCard({ all, added }: { all: Device[]; added: () => Promise<void> }) {
  const t = graphs();
  const [wanted, setWanted] = useState(NOTHING);
  const [error, setError] = useState<unknown>();
  const [busy, setBusy] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const heard = useLive<{ neighbours: Heard[] }>(`${BASE}/neighbours`, ofModule('graphs'));
  const submit = async (event: Event) => {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    setError(undefined);
    try {
      await add(wanted);
      toast(t.added(wanted.name));
      // The next one mostly has the same community.
      setWanted({ ...NOTHING, community: wanted.community });
      await Promise.all([added(), heard.reload()]);
    } catch (failure) {
      setError(failure);
    } finally {
      setBusy(false);
    }
  };
  const input = (key: keyof typeof NOTHING, placeholder: string) => (
    <input
      name={key}
      value={wanted[key]}
      placeholder={placeholder}
      required={key !== 'community'}
      autocomplete="off"
      autocapitalize={key === 'name' ? 'sentences' : 'none'}
      spellcheck={false}
      onInput={(event) => setWanted({ ...wanted, [key]: event.currentTarget.value })}
    />
  );
  // A neighbour may say any address: nobody's community goes there before a person has seen it.
  const offer = ({ name, address }: Heard) => {
    setWanted({ ...wanted, name: name || address, address });
    form.current!.querySelector<HTMLElement>('[name=community]')!.focus();
  };
  const neighbours = heard.value?.neighbours ?? [];
  return (
    <Card title={t.addDevice} wide>
      <form ref={form} class="in-a-row" onSubmit={(event) => void submit(event)}>
        <Field label={t.name}>{input('name', t.nameExample)}</Field>
        <Field label={t.address}>{input('address', '10.1.2.3')}</Field>
        <Field label={t.community}>{input('community', t.communityNone)}</Field>
        <Button kind="primary" type="submit">
          {t.add}
        </Button>
      </form>
      {error !== undefined && <Failure error={error} />}
      {neighbours.length > 0 && <h3>{t.heard}</h3>}
      <Few all={neighbours} few={3}>
        {(one) => (
          <Line
            key={one.address}
            name={[one.name, one.address]}
            choose={() => offer(one)}
            figures={[t.nextTo([nameIn(all, one.device), one.port].filter(Boolean).join(' · '))]}
          />
        )}
      </Few>
    </Card>
  );
}

/** Of a device that a person has added; those of lists go when their list says so. */
export function StopWatching({ device }: { device: Device }) {
  const t = graphs();
  const written = useLive<Config>(CONFIG).value?.devices.some((one) => one.id === device.id);
  const stop = async () => {
    if (!(await ask(t.stop, t.stopLoses(nameOf(device)), t.stop))) return;
    const config = await get<Config>(CONFIG);
    const devices = config.devices.filter((one) => one.id !== device.id);
    await call('PUT', CONFIG, { ...config, devices });
    open('');
  };
  return written ? (
    <Button kind="quiet" onClick={stop}>
      {t.stop}
    </Button>
  ) : null;
}
