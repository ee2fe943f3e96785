/** Photos from a phone: how it finds this box, what it may not delete, and the way back in time. */

import { useRef } from 'preact/hooks';
import { call, path } from 'cloudy/api';
import { ask, Button, Card, Field, messageOf, toast } from 'cloudy/ui';
import { CodeOf } from 'cloudy/ui/qr';
import { syncthing } from './syncthing.lang';

const DAY = 86_400_000;

export function Phone({ device }: { device: string }) {
  const t = syncthing();
  return (
    <Card title={t.phone}>
      <p>{t.phoneHow}</p>
      <CodeOf text={device} label={t.scanIt} />
    </Card>
  );
}

/** Returns this time yesterday, as a field for a time has it. */
function yesterday(): string {
  const then = new Date(Date.now() - DAY);
  return new Date(then.getTime() - then.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

export function Past({
  id,
  label,
  keeps,
  keep,
}: {
  id: string;
  label: string;
  keeps: boolean;
  keep: (keeps: boolean) => Promise<void>;
}) {
  const t = syncthing();
  const time = useRef<HTMLInputElement>(null);
  const bringBack = async () => {
    if (!time.current!.reportValidity()) return;
    const body = { time: new Date(time.current!.value).toISOString() };
    if (await ask(t.bringBack, t.bringBackLoses(label), t.bringBack)) {
      const { files } = await call<{ files: number }>(
        'POST',
        path`/v1/modules/syncthing/folders/${id}/as-of`,
        body,
      );
      toast(t.broughtBack(files));
    }
  };
  return (
    <div class="below">
      <label class="tick">
        <input
          type="checkbox"
          checked={keeps}
          onChange={(event) =>
            void keep(event.currentTarget.checked).catch((error) => toast(messageOf(error), 'bad'))
          }
        />
        {t.keep}
      </label>
      <details>
        <summary>{t.past}</summary>
        <div class="in-a-row">
          <Field label={t.asOf}>
            <input ref={time} type="datetime-local" defaultValue={yesterday()} required />
          </Field>
          <Button onClick={bringBack}>{t.bringBack}</Button>
        </div>
      </details>
    </div>
  );
}
