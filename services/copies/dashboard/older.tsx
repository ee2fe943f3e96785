/** All copies of stacks at neighbours: one is put among this node's backups, to restore it from there. */
import { useRef } from 'preact/hooks';
import { path } from 'cloudy/api';
import { bytes, moment } from 'cloudy/i18n';
import { useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { Button, Card, Field } from 'cloudy/ui';
import { BASE, CHANGES, work } from './work';
import { copies } from './copies.lang';

interface Copy {
  neighbour: string;
  name: string;
  node: boolean;
  made: string;
  bytes?: number;
  id: string;
}

export function Older() {
  const t = copies();
  const chosen = useRef<HTMLSelectElement>(null);
  const live = useLive<{ copies: Copy[] }>(`${BASE}/copies/all`, CHANGES);
  const stacks = (live.value?.copies ?? []).filter((one) => !one.node);
  if (stacks.length === 0) return null;
  const bring = async () => {
    const one = stacks.find((copy) => copy.id === chosen.current!.value);
    if (!one) return;
    await work(path`/neighbours/${one.neighbour}/fetch`, {
      stack: one.name,
      as_of: one.id,
    });
  };
  return (
    <Card title={t.older}>
      <p class="dim">{t.olderHow}</p>
      <Field label={t.copy}>
        <select ref={chosen}>
          {stacks.map((one) => (
            <option key={one.neighbour + one.id} value={one.id}>
              {plain(one.name)}, {moment(one.made)}, {plain(one.neighbour)}
              {one.bytes ? `, ${bytes(one.bytes)}` : ''}
            </option>
          ))}
        </select>
      </Field>
      <Button onClick={bring}>{t.fetch}</Button>
    </Card>
  );
}
