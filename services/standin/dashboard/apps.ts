import { path } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import type { Said } from 'cloudy/types';

export const APPS = '/v1/modules/standin/apps';

export const TONES = {
  asked: 'waiting',
  refused: 'off',
  preparing: 'waiting',
  ready: 'ok',
  'not-ready': 'failing',
  movable: 'off',
  stale: 'warning',
  unheard: 'warning',
  asking: 'waiting',
  shown: 'warning',
  carried: 'warning',
  moved: 'ok',
  changing: 'waiting',
  torn: 'warning',
  kept: 'off',
  nowhere: 'failing',
};

export interface Shared {
  app: string;
  home: string;
  neighbour: string;
  own: boolean;
  stack?: string;
  state: keyof typeof TONES;
  bytes: number;
  heard: boolean;
  silence_minutes?: number;
  max_age_minutes?: number;
  throw_away: boolean;
  writable: boolean;
  rehearsed?: string;
  link?: string;
  deputies: string[];
  as_of?: string;
  restore_seconds?: number;
  opened_by?: string;
  versions: { node: string; changed?: string; files: string[] }[];
  kept: string[];
  problem?: string;
  problem_said?: Said;
  transfer?: string;
  transfer_said?: Said;
}

export interface Asked {
  password: string;
  deputies: Record<string, string>;
  notes_said: Said['values'];
}

export const at = (one: Shared) => APPS + path`/${one.home}/${one.app}`;

export const useShared = (may: boolean) =>
  useLive<{ apps: Shared[]; neighbours: string[] }>(may ? APPS : undefined, [
    ...ofModule('standin'),
    'service',
  ]);
