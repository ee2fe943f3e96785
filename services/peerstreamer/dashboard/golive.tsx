/** Sends what this browser sees to the community. */
import { useEffect, useRef } from 'preact/hooks';
import { link } from 'cloudy/router';
import { Button, Card, Copy, Failure, Field } from 'cloudy/ui';
import { endLive, goLive, type Scene, useFilm } from './camera';
import { video } from './video.lang';

const USUAL_KBIT = 1500;

/** The address of a channel on this node's page, to be sent to others. */
export function placeOf(channel: string): string {
  return `${location.origin}/${link('modules', 'peerstreamer')}?channel=${channel}`;
}

export function GoLive({ reload }: { reload: () => Promise<void> }) {
  const t = video();
  const film = useFilm();
  const form = useRef<HTMLFormElement>(null);
  // Browsers have no camera for pages that others could have changed on their way.
  if (!navigator.mediaDevices) return <Insecure />;
  if (film.stream) return <OnAir stream={film.stream} channel={film.channel!} reload={reload} />;
  const begin = async () => {
    if (!form.current!.reportValidity()) return;
    const data = new FormData(form.current!);
    const text = (name: string) => String(data.get(name));
    await goLive(text('scene') as Scene, text('title'), Number(text('kbit')));
    await reload();
  };
  return (
    <Card title={t.goLive}>
      {film.error !== undefined && <Failure error={film.error} />}
      <form ref={form} onSubmit={(event) => event.preventDefault()}>
        <Field label={t.title}>
          <input name="title" required maxLength={60} />
        </Field>
        <Field label={t.scene}>
          <select name="scene">
            <option value="camera">{t.scenes.camera}</option>
            {'getDisplayMedia' in navigator.mediaDevices && (
              <option value="screen">{t.scenes.screen}</option>
            )}
          </select>
        </Field>
        <Field label={t.liveKbit}>
          <input name="kbit" type="number" required min="300" max="100000" value={USUAL_KBIT} />
        </Field>
        <Button kind="primary" type="submit" onClick={begin}>
          {t.goLive}
        </Button>
      </form>
    </Card>
  );
}

function OnAir({
  stream,
  channel,
  reload,
}: {
  stream: MediaStream;
  channel: string;
  reload: () => Promise<void>;
}) {
  const t = video();
  const mirror = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    mirror.current!.srcObject = stream;
  }, [stream]);
  const place = placeOf(channel);
  return (
    <Card title={t.onAir}>
      <video ref={mirror} class="player" aria-label={t.onAir} autoplay muted playsInline />
      <p class="row">
        <a class="wrap" href={place}>
          {place}
        </a>
        <Copy text={place} />
      </p>
      <p class="dim">{t.shareHow}</p>
      <Button
        kind="danger"
        onClick={async () => {
          await endLive();
          await reload();
        }}
      >
        {t.end}
      </Button>
    </Card>
  );
}

function Insecure() {
  const t = video();
  const { hostname, port, protocol } = location;
  const door = port || (protocol === 'https:' ? '443' : '80');
  const tunnel = `ssh -L 7000:${hostname}:${door} ${hostname}`;
  return (
    <Card title={t.goLive}>
      <p>{t.insecure}</p>
      <p class="row">
        <code class="wrap">{tunnel}</code>
        <Copy text={tunnel} />
      </p>
      <p>
        <code>{`http://localhost:7000/${link('modules', 'peerstreamer')}`}</code>
      </p>
    </Card>
  );
}
