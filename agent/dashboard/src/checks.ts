/** What the doctor finds, in the words of the reader. */

import { sentence } from './plain';
import { said } from './said';
import type { Check } from './types';

/** A check as the page shows it. */
export function told(check: Check): Check {
  return {
    ...check,
    name: said(check.title, check.title_said),
    evidence: sentence(said(check.evidence, check.evidence_said)),
    remedy: said(check.remedy, check.remedy_said),
  };
}
