/** The films that this node may publish, its recordings among them. */
import { call, path } from 'cloudy/api';
import { moment, number } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import { ask, Await, Button, Card, Copy, Empty } from 'cloudy/ui';
import { CodeOf } from 'cloudy/ui/qr';
import { video } from './video.lang';

const BASE = '/v1/modules/peerstreamer';
const MEGABYTE = 1e6;

interface Film {
  film: string;
  source: string;
  bytes: number;
  made: string;
  /** Whether it lies in the node's own folder, and may be deleted. */
  own: boolean;
  /** By which everybody may watch it; empty if there is none. */
  link: string;
}

export function Films({ publish }: { publish: (body: unknown) => Promise<unknown> }) {
  const t = video();
  const live = useLive<{ films: Film[] }>(`${BASE}/films`, ofModule('peerstreamer'));
  const remove = async ({ film }: Film) => {
    if (await ask(t.remove, t.removeLoses(film), t.remove)) {
      await call('DELETE', BASE + path`/films/${film}`);
      await live.reload();
    }
  };
  const share = async ({ film, link }: Film) => {
    await call(link ? 'DELETE' : 'POST', BASE + path`/films/${film}/link`, {});
    await live.reload();
  };
  return (
    <Card title={t.films} wide>
      <Await live={live}>
        {({ films }) =>
          films.length === 0 ? (
            <Empty title={t.noFilms} />
          ) : (
            <ul class="list">
              {films.map((film) => (
                <li key={film.source} class="tall">
                  <span class="grow">
                    <strong class="wrap">{plain(film.film)}</strong>{' '}
                    <span class="dim">
                      {moment(film.made)}, {number(film.bytes / MEGABYTE, 0)} MB
                    </span>
                  </span>
                  <Button
                    onClick={() =>
                      publish({
                        source: film.source,
                        title: film.film.replace(/\.[^.]*$/, '').slice(0, 60),
                      })
                    }
                  >
                    {t.publish}
                  </Button>
                  {film.own && /\.(ts|mp4)$/.test(film.film) && (
                    <Button icon="share" onClick={() => share(film)}>
                      {film.link ? t.endLink : t.link}
                    </Button>
                  )}
                  {film.own && (
                    <Button kind="danger" onClick={() => remove(film)}>
                      {t.remove}
                    </Button>
                  )}
                  {film.link && (
                    <div class="below">
                      <p class="row">
                        <a class="wrap" href={film.link} target="_blank" rel="noopener noreferrer">
                          {film.link}
                        </a>
                        <Copy text={film.link} />
                      </p>
                      <CodeOf text={film.link} label={t.linkHow} />
                    </div>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  );
}
