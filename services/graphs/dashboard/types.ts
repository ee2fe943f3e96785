/** What the node tells of devices that it measures, and where one is on their pages. */
import { plain } from 'cloudy/plain';
import { link, type Place } from 'cloudy/router';
import type { Said } from 'cloudy/types';

export const BASE = '/v1/modules/graphs';

export interface Radio {
  signal?: number;
  far?: number;
  clients?: number;
  sent?: number;
}

export interface Port {
  port: number;
  title: string;
  name?: string;
  missing?: string;
  /** In bits a second. */
  speed?: number;
  /** Whether errors or discards of it are kept. */
  faults?: boolean;
  radio?: Radio;
}

export interface Device {
  id: string;
  title: string;
  node: string;
  address?: string;
  snmp?: { condition: string; why: string; unmeasured?: number };
  ping?: { up: boolean; loss: number; latency?: number };
  ports: Port[];
}

export interface Source {
  name: string;
  devices: number;
  skipped: number;
  reasons?: string[];
  problem?: string;
  problem_said?: Said;
}

export interface Link {
  device: string;
  title: string;
  node: string;
  port?: number;
  name?: string;
  alias?: string;
  in?: number;
  out?: number;
  load?: number;
  fade?: number;
  fade_days?: number;
  days_left?: number;
  errors?: number;
  discards?: number;
  radio?: Radio;
  troubles: string[];
  spells?: Record<string, Spell>;
  /** The id of the device whose outage explains this one's. */
  behind?: string;
}

/** Since when a trouble is there, and on how many days of the last seven at that hour. */
export interface Spell {
  since: string;
  times: number;
}

/** What a device is called; lists of strangers name some. */
export function nameOf(device: { id: string; title: string }): string {
  return plain(device.title || device.id);
}

/** What the device of an id is called. */
export function nameIn(all: Device[], id: string): string {
  return nameOf(all.find((one) => one.id === id) ?? { id, title: '' });
}

/** Leads to a device, with what is chosen there, so that it can be sent to somebody. */
export function open(id: string, chosen: Partial<Omit<Chosen, 'id'>> = {}) {
  const query = new URLSearchParams(
    Object.entries(chosen).filter(([, value]) => value !== undefined && value !== ''),
  );
  location.hash = link('modules', 'graphs', ...(id ? [id] : [])) + (`${query}` && `?${query}`);
}

export interface Chosen {
  id: string;
  range: string;
  beside: string;
  /** The number of the port whose charts are shown; empty for the one that matters most. */
  port: string;
}

export function chosenAt(place: Place): Chosen {
  return {
    id: place.parts[2] ?? '',
    range: place.query.get('range') ?? '86400',
    beside: place.query.get('beside') ?? '',
    port: place.query.get('port') ?? '',
  };
}
