/** All pages there are, whose code is fetched when it is first looked at, and the menu of them. */
import type { ComponentType } from 'preact';
import rooms from 'rooms:index.ts';
import { app } from '../app.lang';
import type { Place } from '../router';
import type { IconName } from '../ui/icons';
import { Overview } from './overview';

type Load = () => Promise<ComponentType<{ place: Place }>>;

const PAGES: Record<string, Load> = {
  // With the frame: it is where people arrive.
  overview: () => Promise.resolve(Overview),
  services: () => import('./services').then((page) => page.Services),
  network: () => import('./network').then((page) => page.Network),
  neighbours: () => import('./neighbours').then((page) => page.Neighbours),
  hosting: () => import('./hosting').then((page) => page.HostingPage),
  stacks: () => import('./installed').then((page) => page.InstalledPage),
  apps: () => import('./apps').then((page) => page.Apps),
  modules: () => import('./modules').then((page) => page.Modules),
  people: () => import('./people').then((page) => page.People),
  activity: () => import('./activity').then((page) => page.Activity),
  doctor: () => import('./doctor').then((page) => page.DoctorPage),
  box: () => import('./box').then((page) => page.BoxPage),
  start: () => import('./start').then((page) => page.Start),
  space: () => import('./space').then((page) => page.SpacePage),
  settings: () => import('./settings').then((page) => page.Settings),
};

/** Returns what loads the page of a place; undefined if there is none. */
export function pageAt([name = 'overview', part]: string[]): Load | undefined {
  // Where the activity was once.
  if (name === 'people' && part === 'audit') return PAGES.activity;
  return Object.hasOwn(PAGES, name) ? PAGES[name] : undefined;
}

interface Part {
  to: string;
  /** Other places that belong to it. */
  also?: string[];
  title: () => string;
  /** Whether only admins get its tab. */
  admin?: boolean;
}

export interface Entry extends Part {
  icon: IconName;
  parts?: Part[];
}

const titled = (name: keyof ReturnType<typeof app>['pages']) => () => app().pages[name];

const withPage = Object.entries(rooms).flatMap(([id, { page }]) =>
  page ? [{ ...page, to: `modules/${id}` }] : [],
);

/** What a household uses comes first, because a phone's bar has only the first few. */
export const MENU: Entry[] = [
  {
    to: '',
    also: ['overview', ...withPage.filter((one) => !one.technical).map((one) => one.to)],
    icon: 'overview',
    title: titled('overview'),
  },
  {
    to: 'stacks',
    icon: 'apps',
    title: titled('allApps'),
    parts: [
      { to: 'stacks', title: titled('stacks') },
      { to: 'apps', title: titled('apps') },
      { to: 'apps/catalogues', title: titled('catalogues'), admin: true },
    ],
  },
  { to: 'people', icon: 'people', title: titled('people') },
  { to: 'apps/backups', also: ['apps/schedules'], icon: 'disk', title: titled('backups') },
  {
    to: 'services',
    icon: 'services',
    title: titled('community'),
    parts: [
      { to: 'services', title: titled('services') },
      { to: 'network', title: titled('network') },
      { to: 'neighbours', title: titled('neighbours') },
      { to: 'hosting', title: titled('hosting') },
    ],
  },
  {
    to: 'doctor',
    icon: 'containers',
    title: titled('box'),
    parts: [
      { to: 'doctor', title: titled('doctor') },
      { to: 'box', title: titled('care') },
      { to: 'space', title: titled('space') },
      {
        to: 'stacks/containers',
        also: ['stacks/container', 'stacks/images', 'stacks/volumes'],
        title: titled('containers'),
      },
      ...withPage.filter((one) => one.technical).reverse(),
      { to: 'modules', title: titled('modules') },
      { to: 'activity', also: ['people/audit'], title: titled('activity') },
      { to: 'settings', title: titled('settings') },
      { to: 'start', title: titled('start') },
    ],
  },
];

/** Returns the entry of the menu to which a place belongs, and its part: of several, the closest. */
export function entryOf(parts: string[]): [Entry?, Part?] {
  const here = `${parts.join('/') || 'overview'}/`;
  const length = ([, part]: [Entry, Part]) =>
    Math.max(
      ...[part.to, ...(part.also ?? [])].map((to) => (here.startsWith(`${to}/`) ? to.length : 0)),
    );
  return (
    MENU.flatMap((entry) => (entry.parts ?? [entry]).map((part): [Entry, Part] => [entry, part]))
      .filter((one) => length(one) > 0)
      .sort((a, b) => length(b) - length(a))[0] ?? []
  );
}
