/** What the node says in English, in the words of the reader: by the code that it gives with a text. */
import { type Language, language } from '../i18n';
import type { Said } from '../types';

/** Sentences by their codes, in which {} or {2} stands for a value. */
type Words = Record<string, string>;

type Catalogue = [own: { default: Words }, rooms?: { default: Record<string, Words> }];

const CATALOGUES: Record<Language, () => Promise<Catalogue>> = {
  // Steps of work as people say them, and sentences without their commands.
  en: () => Promise.all([import('./en.json')]),
  ca: () => Promise.all([import('./ca.json'), import('rooms:said/ca.json')]),
  es: () => Promise.all([import('./es.json'), import('rooms:said/es.json')]),
};

let known: { language: string; words: Words } = { language: '', words: {} };

/** Fetches what the reader's language needs; until then the node's own words are shown. */
export async function learn(): Promise<void> {
  const wanted = language();
  if (wanted === known.language) return;
  const [own, rooms] = await CATALOGUES[wanted]();
  const words: Words = Object.assign({}, own.default, ...Object.values(rooms?.default ?? {}));
  known = { language: wanted, words };
}

/** Returns a text of the node in the reader's language, or as it is if nobody knows what it says. */
export function said(text: string, meaning: Said | undefined): string {
  if (!meaning || known.language !== language() || !Object.hasOwn(known.words, meaning.code))
    return text;
  let next = 0;
  return known.words[meaning.code]!.replace(/\{(\d?)\}/g, (_, place: string) => {
    const value = meaning.values[(Number(place) || ++next) - 1]!;
    return said(value.text, value.said);
  });
}
