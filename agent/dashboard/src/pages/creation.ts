/** What a new app and a new stack have in common: their audience, and a removed one's leftovers. */
import { Problem } from '../api';
import { begin } from '../jobs';
import { said } from '../said';
import type { Job } from '../types';
import { ask } from '../ui';
import { apps } from './apps.lang';

export type Audience = 'household' | 'me' | 'everybody';

/** Begins the job; undefined if the person does not want a removed app's data. */
export async function create(path: string, body: object): Promise<Job | undefined> {
  try {
    return await begin('POST', path, body);
  } catch (error) {
    if (!(error instanceof Problem && error.type.endsWith('kept-data'))) throw error;
    const t = apps();
    const why = `${said(error.detail, error.said)} ${t.orAnotherName}`;
    return (await ask(t.keptData, why, t.reuse))
      ? begin('POST', path, { ...body, reuse: true })
      : undefined;
  }
}
