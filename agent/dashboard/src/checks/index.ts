/** What the doctor finds, in the words of the reader. */

import { sentence } from '../plain';
import { findings, said } from '../said';
import type { Check } from '../types';

import { titles } from './titles.lang';

/** A check as the page shows it; one that this page does not know is as the node says it. */
export function told(check: Check): Check {
  const [kind = '', ...rest] = check.name.split(' ');
  const title = Object.hasOwn(titles(), kind) ? titles()[kind]! : kind;
  const words = findings();
  const [evidence, remedy] = Object.hasOwn(words, check.code) ? words[check.code]! : [];
  return {
    ...check,
    name: [title, ...rest].join(' '),
    evidence: sentence(filled(evidence, check) ?? check.evidence),
    remedy: filled(remedy, check) ?? check.remedy,
  };
}

function filled(text: string | undefined, { seen, seen_said }: Check): string | undefined {
  return text?.replace(/\{([a-z]+)\}/g, (place, name: string) =>
    Object.hasOwn(seen, name) ? said(seen[name]!, seen_said?.[name]) : place,
  );
}
