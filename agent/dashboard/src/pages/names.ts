/** What the owner calls the things that the node knows by an id. Home shows no ids; Health does. */
import { told } from '../checks';
import { language } from '../i18n';
import { plain } from '../plain';
import type { Announcement, Check, Installed, Module } from '../types';

const OF_CONTAINER = 'container-';

export interface Names {
  stack: (name: string) => string;
  module: (id: string) => string;
  service: (id: string) => string;
}

export function namesOf(apps: Installed[], modules: Module[], own: Announcement[] = []): Names {
  // The stack `wiki` does not own the services of `wiki-old`.
  const longestFirst = [...apps].sort((a, b) => b.name.length - a.name.length);
  const appOf = (id: string) =>
    longestFirst.find((app) =>
      `${id}-`.startsWith(`${OF_CONTAINER}${app.name.replace(/_/g, '-')}-`),
    );
  const titleOf = (app?: Installed) =>
    app && apps.some((other) => other !== app && other.title === app.title)
      ? `${app.title} (${app.name})`
      : app?.title;
  return {
    stack: (name) => plain(titleOf(apps.find((one) => one.name === name)) ?? name),
    module: (id) => modules.find((one) => one.id === id)?.title[language()] ?? id,
    service: (id) =>
      plain(
        titleOf(appOf(id)) ??
          own.find((one) => one.id === id)?.name ??
          id.replace(/^container-/, ''),
      ),
  };
}

const KINDS: Record<string, keyof Names> = {
  app: 'stack',
  backup: 'stack',
  firewall: 'stack',
  stack: 'stack',
  module: 'module',
  'access to': 'service',
  service: 'service',
  site: 'service',
};

/** A check with names in place of ids, such as that in the subject `site container-wiki-web`. */
export function named(check: Check, names: Names): Check {
  let { name, evidence } = told(check);
  const { stacks } = check.seen;
  if (stacks) evidence = replaced(evidence, stacks, stacks.split(', ').map(names.stack).join(', '));
  const [, kind = '', id = ''] = /^(.+) (\S+)$/.exec(check.name) ?? [];
  if (Object.hasOwn(KINDS, kind)) {
    const title = names[KINDS[kind]!](id);
    if (name.endsWith(id)) name = name.slice(0, -id.length) + title;
    // Other ids may be ordinary words of the sentence.
    if (id.startsWith(OF_CONTAINER)) evidence = replaced(evidence, id, title);
  }
  return { ...check, name, evidence };
}

/** Replaces the last mention before any command, which needs the id. */
function replaced(text: string, id: string, title: string): string {
  const [words = ''] = text.split(/\bcloudy [a-z]/, 1);
  const at = Math.max(words.lastIndexOf(id), words.lastIndexOf(id[0]!.toUpperCase() + id.slice(1)));
  const end = at + id.length;
  const isWhole = !/[\p{L}\d-]/u.test(text.charAt(at - 1) + text.charAt(end));
  return at >= 0 && isWhole ? text.slice(0, at) + title + text.slice(end) : text;
}
