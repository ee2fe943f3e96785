/** Failures for lack of Internet: said in few words, with the other ways to get an app. */
import rooms from 'rooms:index.ts';
import { common } from './common.lang';
import { offline } from './offline.lang';
import { link } from './router';
import { said } from './said';
import type { Said } from './types';

/** Returns the part of a message that says so; undefined if it has another cause. */
export function noInternet(meaning: Said | undefined): Said | undefined {
  return meaning?.code === 'no-internet'
    ? meaning
    : meaning?.values.map((value) => noInternet(value.said)).find(Boolean);
}

/** A failure's text, for a line that has no room for details. */
export function briefly(text: string, meaning: Said | undefined): string {
  return noInternet(meaning) ? offline().title : said(text, meaning);
}

/** A stick can install an app, and not update one. */
export function Offline({ cause, installs }: { cause: Said; installs: boolean }) {
  const t = offline();
  const { text, said: meaning } = cause.values[0]!;
  return (
    <div class="offline flow">
      <p>
        <strong>{t.title}.</strong> {t.connect}
      </p>
      {Object.hasOwn(rooms, 'images') && (
        <p>
          <a href={link('modules', 'images')}>{t.neighbour}</a>. {t.neighbourHow}
        </p>
      )}
      {installs && (
        <p>
          <a href={link('apps')}>{t.stick}</a>. {t.stickHow}
        </p>
      )}
      <details>
        <summary>{common().details}</summary>
        <p>{said(text, meaning)}</p>
      </details>
    </div>
  );
}
