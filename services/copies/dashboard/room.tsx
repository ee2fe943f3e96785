/** What this node keeps for its neighbours, and who asks for room. */
import { useRef } from 'preact/hooks';
import { call, path } from 'cloudy/api';
import { bytes } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { Ago, ask, Await, Button, Card, Empty, Field, toast } from 'cloudy/ui';
import { copies } from './copies.lang';

const GUESTS = '/v1/modules/copies/guests';

interface Wish {
  node: string;
  key: string;
  known: boolean;
  room: number;
}

interface Lodger {
  node: string;
  key: string;
  room: number;
  used: number;
  last: string;
}

export interface Room {
  guests: Lodger[];
  requests: Wish[];
}

export function Guests() {
  const t = copies();
  const live = useLive<Room>(GUESTS, ofModule('copies'));
  return (
    <Card title={t.guests}>
      <Await live={live}>
        {({ guests, requests }) =>
          guests.length + requests.length === 0 ? (
            <Empty title={t.noGuests}>{t.noGuestsHow}</Empty>
          ) : (
            <ul class="list">
              {requests.map((one) => (
                <Request key={one.key} one={one} reload={live.reload} />
              ))}
              {guests.map((one) => (
                <Guest key={one.key} one={one} reload={live.reload} />
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  );
}

function Request({ one, reload }: { one: Wish; reload: () => Promise<void> }) {
  const t = copies();
  const room = useRef<HTMLInputElement>(null);
  const allow = async () => {
    if (!room.current!.reportValidity()) return;
    // By its key: a name anybody can give itself.
    await call('POST', GUESTS, { node: one.key, room: room.current!.value });
    await reload();
  };
  const reject = async () => {
    await call('DELETE', GUESTS + path`/${one.key}`, {});
    await reload();
  };
  const wanted = one.room > 0 ? `${Math.ceil(one.room / 2 ** 30)}g` : '10g';
  return (
    <li class="tall">
      <span class="grow">
        <strong>{t.asks(plain(one.node))}</strong>
        <span class="line dim">{one.known ? t.asksHow : t.unsure}</span>
      </span>
      <Field label={t.room}>
        <input ref={room} required maxLength={16} defaultValue={wanted} />
      </Field>
      <div class="row">
        <Button kind="primary" onClick={allow}>
          {t.allow}
        </Button>
        <Button onClick={reject}>{t.reject}</Button>
      </div>
    </li>
  );
}

function Guest({ one, reload }: { one: Lodger; reload: () => Promise<void> }) {
  const t = copies();
  const node = plain(one.node);
  const bringBack = async () => {
    if (await ask(t.bringBack, t.bringBackLoses(node), t.bringBack)) {
      const { files } = await call<{ files: number }>(
        'POST',
        GUESTS + path`/${one.key}/bring-back`,
        {},
      );
      toast(t.back(files));
      await reload();
    }
  };
  const remove = async () => {
    if (await ask(t.remove, t.removeLoses(node), t.remove)) {
      await call('DELETE', GUESTS + path`/${one.key}`, {});
      await reload();
    }
  };
  return (
    <li class="tall">
      <span class="grow">
        <strong>{node}</strong> <span class="dim">{t.taken(bytes(one.used), bytes(one.room))}</span>
        <span class="line dim">
          {one.last.startsWith('1970') ? (
            t.noCopy
          ) : (
            <>
              {t.last} <Ago time={one.last} />
            </>
          )}
        </span>
      </span>
      <div class="row">
        <Button onClick={bringBack}>{t.bringBack}</Button>
        <Button kind="danger" onClick={remove}>
          {t.remove}
        </Button>
      </div>
    </li>
  );
}
