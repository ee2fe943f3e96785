/** Apps of which there is a newer version, and the press that updates them all. */

import { path } from '../api';
import { begin } from '../jobs';
import { useLive } from '../live';
import type { Line } from '../rooms';
import { useMay } from '../session';
import type { UpdateList } from '../types';
import { ask, Button } from '../ui';
import type { Names } from './names';
import { overview } from './overview.lang';

export function useUpdates(names: Names): Line[] {
  const t = overview();
  const live = useLive<UpdateList>(useMay('operator') ? '/v1/updates' : undefined, ['job']);
  const due = (live.value?.apps ?? []).filter((app) => app.newest);
  const text = due.map((app) => `${names.stack(app.stack)} ${app.newest}`).join(', ');
  const update = async () => {
    const troubled = due
      .filter((app) => app.trial.failed > 0)
      .map((app) => names.stack(app.stack))
      .join(', ');
    const loses = [t.updateLoses(text), troubled && t.troubled(troubled)].join(' ');
    if (!(await ask(t.updateAll, loses, t.updateAll))) return;
    // The node does one after the other, also once the page is closed.
    for (const { stack } of due) await begin('POST', path`/v1/stacks/${stack}/update`);
  };
  const way = <Button onClick={update}>{t.updateAll}</Button>;
  return due.length === 0
    ? []
    : [{ id: 'updates', state: 'warning', name: t.updates(due.length), text, way }];
}
