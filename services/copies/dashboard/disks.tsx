/** Disks on USB that are plugged in and have no copies yet: one press, and they do. */
import { call, get } from 'cloudy/api';
import { bytes } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { useMay } from 'cloudy/session';
import type { UsbDisk } from 'cloudy/types';
import { Button, toast } from 'cloudy/ui';
import { copiesAtHome } from './home.lang';

const MODULE = '/v1/modules/copies';

/** Returns what the node calls a place for copies. */
const called = (disk: UsbDisk) =>
  disk.name
    .replace(/[^A-Za-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 63) || 'usb';

/** Returns those disks, each with the button; `runs` tells whether this node has copies at all. */
export function useDisks(runs: boolean) {
  const t = copiesAtHome();
  const admin = useMay('admin');
  const disks = useLive<{ disks: UsbDisk[] }>(admin ? '/v1/disks' : undefined, ofModule('copies'));
  const places = useLive<{
    neighbours: { node: string; address: string; problem_said?: { code: string } }[];
  }>(admin && runs ? `${MODULE}/copies` : undefined, ofModule('copies'));
  const known = places.value?.neighbours ?? [];
  // Another disk may be at the folder of one that is away, and have its label too.
  const used = known
    .filter((one) => one.problem_said?.code !== 'copies-disk-missing')
    .map((one) => one.address);
  const unused = (name: string) =>
    known.some((one) => one.node === name) ? `${name}-${known.length + 1}` : name;
  const keep = async (disk: UsbDisk) => {
    if (!runs) {
      const config = await get<object>(`${MODULE}/config`);
      await call('PUT', `${MODULE}/config`, { ...config, enabled: true });
    }
    await call('POST', `${MODULE}/disks`, {
      name: unused(called(disk)),
      folder: disk.folder,
    });
    toast(t.kept(plain(disk.name)), 'ok');
    await Promise.all([disks.reload(), places.reload()]);
  };
  // Until the places are known, nobody can say which disk has none.
  return runs && !places.value
    ? []
    : (disks.value?.disks ?? [])
        .filter((disk) => !used.includes(disk.folder))
        .map((disk) => ({
          id: `disk ${disk.folder}`,
          name: t.plugged(plain(disk.name)),
          text: t.pluggedHow(bytes(disk.free)),
          way: <Button onClick={() => keep(disk)}>{t.keep}</Button>,
        }));
}
