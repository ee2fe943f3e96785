/** What a module brings to the dashboard, as the files in its folder `dashboard`. */
import type { ComponentChildren, ComponentType } from 'preact';
import type { Module, Service } from './types';

/** What its `index.ts` gives. That comes with every page: keep it small. */
export interface Room {
  /** What it shows beside what all modules have; fetched when it is opened. */
  panel: () => Promise<ComponentType>;
  /** What it has for the first page while it is on; fetched only then. */
  waiting?: () => Promise<{ default: Attention }>;
  /** What people call its page: a tab of This box if it is technical, else a tile on Home while it is on. */
  page?: { title: () => string; technical?: boolean };
  /** The panel can tell something even while what the module manages does not answer. */
  alone?: boolean;
  /** Whether a service of this node is the module's, beside the one with its id. */
  announces?: (service: Service) => boolean;
  /** The word of the button by which its page makes use of another node's service. */
  uses?: (service: Service, operator: boolean) => string | undefined;
}

/** Something on the first page that is wrong or waits for an answer, with the way to it. */
export interface Line {
  id: string;
  state: string;
  name: string;
  text: string | undefined;
  way: ComponentChildren;
}

/** What its `attention.tsx` gives, if it has something to say while it is off, too: a hook. */
export type Attention = (module: Module | undefined) => Line[];

/** What its `backups.tsx` gives, if it has one: a hook that tells of copies that are not on this box. */
export type Elsewhere = () => {
  /** Fetches its part of the recovery sheet. */
  sheet: () => Promise<ComponentChildren>;
  card: ComponentChildren;
};

/**
 * What its `stack.tsx` gives, if it has one: a card on the page of each app, with one button at
 * most. Its `advanced.tsx` gives one for that page's Advanced.
 */
export type StackCard = ComponentType<{ stack: string }>;

/**
 * What its `form.lang.ts` gives: a short label, and perhaps a hint, for each setting that is asked
 * first. Keys are like `who.login`, and `who.login=none` for a choice.
 */
export type FormLabels = Record<string, string[]>;
/** A step of the guide for a new box. It is done only when that was seen to work. */
export interface Step {
  /** Its place among all steps. */
  order: number;
  /** With it, the link `start/NAME` opens this step. */
  name?: string;
  title: string;
  done: boolean;
  body: ComponentChildren;
}

/** What its `start.tsx` gives, if it has one: a hook. */
export type Steps = (modules: Module[]) => Step[];
