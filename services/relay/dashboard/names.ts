import { ofModule, useLive } from 'cloudy/live';

export const NAMES = '/v1/modules/relay/names';

export interface Name {
  name: string;
  node: string;
  state: 'asks' | 'led' | 'away' | 'spent' | 'refused';
  bytes: number;
}

export const useNames = (may: boolean) =>
  useLive<{ names: Name[]; monthly: number }>(may ? NAMES : undefined, ofModule('relay'));
