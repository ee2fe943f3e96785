/** Films with this browser and brings it to the node, piece by piece; goes on while one looks at other pages. */
import { useEffect, useState } from 'preact/hooks';
import { call, passes, path, Problem } from 'cloudy/api';

const BASE = '/v1/modules/peerstreamer';
/** In base64, a piece and what is around it fit into the 64 KiB that a request may carry. */
const PIECE_BYTES = 45_000;
const SLICE_MILLIS = 500;
const AGAIN_MILLIS = 1_000;
const KEY_FRAME_MILLIS = 2_000;
/** What may wait for a link that is slow or away; then all of it is left out, and one is live again. */
const MOST_WAITING = 8 << 20;
/** The first that a browser knows: H.264 needs no conversion on the node. */
const TYPES = [
  'video/webm;codecs=h264,opus',
  'video/mp4;codecs=avc1.42E01F,mp4a.40.2',
  'video/webm;codecs=vp8,opus',
  'video/webm',
  'video/mp4',
];

export type Scene = 'camera' | 'screen';

/** What is filmed now: `error` is why it has ended, if nobody ended it. */
export interface Film {
  channel?: string;
  stream?: MediaStream;
  error?: unknown;
}

let film: Film = {};
let sending = Promise.resolve();
const watchers = new Set<(film: Film) => void>();

function become(next: Film) {
  film = next;
  watchers.forEach((watcher) => watcher(film));
}

/** Returns what is filmed, also if that was begun before the page was left. */
export function useFilm(): Film {
  const [now, set] = useState(film);
  useEffect(() => {
    set(film);
    watchers.add(set);
    return () => void watchers.delete(set);
  }, []);
  return now;
}

/** Asks for the microphone, too; who has none is seen and not heard. */
async function open(scene: Scene): Promise<MediaStream> {
  const { mediaDevices } = navigator;
  const video = {
    width: { ideal: 1280 },
    height: { ideal: 720 },
    frameRate: { max: 25 },
  };
  if (scene === 'screen') {
    const screen = await mediaDevices.getDisplayMedia({ video });
    const voice = await mediaDevices.getUserMedia({ audio: true }).catch(() => undefined);
    voice?.getTracks().forEach((track) => screen.addTrack(track));
    return screen;
  }
  try {
    return await mediaDevices.getUserMedia({ video, audio: true });
  } catch (error) {
    if ((error as Error).name !== 'NotFoundError') throw error;
    return mediaDevices.getUserMedia({ video });
  }
}

/** Publishes a channel of what is filmed; returns once it has begun. */
export async function goLive(scene: Scene, title: string, kbit: number): Promise<void> {
  const stream = await open(scene);
  const close = () => stream.getTracks().forEach((track) => track.stop());
  const type = TYPES.find((one) => MediaRecorder.isTypeSupported(one)) ?? '';
  try {
    const body = { title, kbit, source: `browser:${type}` };
    const { channel } = await call<{ channel: string }>('POST', `${BASE}/publish`, body);
    // Whoever shares a screen may end that in the browser's own bar.
    stream.getVideoTracks()[0]!.onended = () => void endLive();
    become({ channel, stream });
    addEventListener('beforeunload', warn);
    const options = { mimeType: type, videoBitsPerSecond: kbit * 700 };
    sending = bring(channel, stream, options).catch((error) => {
      if (film.stream === stream) over(error);
    });
  } catch (error) {
    close();
    throw error;
  }
}

const warn = (event: Event) => event.preventDefault();

function over(error?: unknown) {
  removeEventListener('beforeunload', warn);
  film.stream?.getTracks().forEach((track) => track.stop());
  become({ error });
}

/** Ends it for everybody. */
export async function endLive(): Promise<void> {
  const { channel } = film;
  over();
  await sending;
  if (channel) await call('DELETE', BASE + path`/channels/${channel}`);
}

/** Makes one recording after the other: what follows a gap can be read from a new begin only. */
async function bring(channel: string, stream: MediaStream, options: MediaRecorderOptions) {
  while (stream.active) {
    const recorder = new MediaRecorder(stream, {
      ...options,
      videoKeyFrameIntervalDuration: KEY_FRAME_MILLIS,
    } as MediaRecorderOptions);
    try {
      await record(recorder, BASE + path`/channels/${channel}/camera/${Date.now()}`);
    } catch (error) {
      if (!(error instanceof Problem && error.status === 409)) throw error;
    } finally {
      if (recorder.state !== 'inactive') recorder.stop();
    }
    await pause();
  }
}

const pause = () => new Promise((again) => setTimeout(again, AGAIN_MILLIS));

/** Sends what a recorder gives, until it ends or too much waits. */
async function record(recorder: MediaRecorder, to: string) {
  const waiting: Blob[] = [];
  let more = () => {};
  recorder.ondataavailable = ({ data }) => {
    waiting.push(data);
    more();
  };
  recorder.onstop = () => more();
  recorder.start(SLICE_MILLIS);
  for (let piece = 0; waiting.reduce((sum, one) => sum + one.size, 0) < MOST_WAITING; ) {
    const next = waiting.shift();
    for (let at = 0; next && at < next.size; at += PIECE_BYTES) {
      if (!recorder.stream.active) return;
      await send(`${to}/${piece++}`, next.slice(at, at + PIECE_BYTES), recorder.stream);
    }
    if (waiting.length > 0) continue;
    if (recorder.state === 'inactive') return;
    await new Promise<void>((come) => (more = come));
  }
}

/** Sends a piece until the node has it: it may start anew, and one may have to sign in again. */
async function send(to: string, piece: Blob, stream: MediaStream) {
  const bytes = new Uint8Array(await piece.arrayBuffer());
  const content = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  while (stream.active) {
    try {
      await call('PUT', to, { content });
      return;
    } catch (error) {
      if (!passes(error) && !(error instanceof Problem && error.status === 401)) throw error;
    }
    await pause();
  }
}
