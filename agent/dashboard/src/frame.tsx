/** The frame around all pages: where one can go, and whether the node answers. */

import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { app } from './app.lang';
import { LanguageChoice, ThemeChoice } from './choices';
import type { Language } from './i18n';
import { Jobs, TroubleHere } from './jobs';
import { Keys } from './keys';
import { Guard, Lazy } from './lazy';
import { follow, unfollow, useConnected, useLive } from './live';
import { type Entry, entryOf, MENU, pageAt } from './pages';
import { plain } from './plain';
import { usePlace } from './router';
import { AS_TENANT, useMay, usePerson } from './session';
import { SignOut } from './signout';
import type { Agent } from './types';
import { Icon } from './ui';
import { Picture } from './ui/tile';

/** So many places are in a phone's bar; the others are behind a press. */
const NEAR = 4;

export function Frame({
  lapsed,
  changeLanguage,
  leave,
}: {
  lapsed: boolean;
  changeLanguage: (language: Language) => void;
  leave: () => void;
}) {
  const place = usePlace();
  const person = usePerson();
  const admin = useMay('admin');
  const connected = useConnected();
  const node = useLive<Agent>('/v1/agent', ['member-update']).value;
  const main = useRef<HTMLElement>(null);
  const [entry, part] = entryOf(place.parts);
  const here = place.parts.join('/');
  const stood = useRef(here);
  const missed = useRef(false);

  /** Leads to the heading of another place as soon as there is one: later, somebody may type. */
  const drawn = () => {
    const wanted = place.query.has('search') ? 'input[type=search]' : 'h1';
    const heading = main.current?.querySelector<HTMLElement>(wanted);
    if (stood.current === here || !heading) return;
    stood.current = here;
    heading.focus({ preventScroll: true });
  };
  // On a phone the chosen tab may be beyond the edge.
  useLayoutEffect(() => {
    const tab = main.current?.querySelector<HTMLElement>(':scope > .tabs [aria-current]');
    tab?.parentElement!.scrollBy(tab.getBoundingClientRect().left - innerWidth / 3, 0);
  }, [part]);
  useLayoutEffect(() => {
    if (stood.current !== here) scrollTo(0, 0);
    drawn();
  }, [here]);
  useLayoutEffect(() => {
    if (!lapsed) follow(missed.current);
    missed.current = true;
    return unfollow;
  }, [lapsed]);
  useEffect(closeOnLeaving, []);

  return (
    <>
      <header class="top">
        <a
          class="skip"
          href="#main"
          onClick={(event) => {
            event.preventDefault();
            main.current?.focus();
          }}
        >
          {app().skip}
        </a>
        <a class="brand" href="#/">
          <Picture name={node?.name ?? ''} size="s" />
          <span class="clip">{plain(node?.title ?? 'Cloudy')}</span>
        </a>
        <Menu now={entry} />
        <Jobs />
        <a
          class="button quiet"
          href="#/people/me"
          title={person.display || person.login}
          aria-label={app().account(person.display || person.login)}
        >
          <Icon name="person" />
        </a>
        <SignOut leave={leave} />
      </header>
      <main id="main" class="page" ref={main} tabIndex={-1}>
        {!connected && !lapsed && (
          <p class="banner" role="status">
            {app().disconnected}
          </p>
        )}
        {entry?.parts && (
          <nav class="tabs" aria-label={`${app().menu}: ${entry.title()}`}>
            {entry.parts
              .filter((one) => admin || !one.admin)
              .map((one) => (
                <a
                  key={one.to}
                  href={`#/${one.to}`}
                  aria-current={one === part ? 'page' : undefined}
                >
                  {one.title()}
                </a>
              ))}
          </nav>
        )}
        {person.tenant && ['', 'apps', 'hosting'].includes(here) && (
          <p class="row end">
            <a class="button" href={AS_TENANT}>
              {app().hostedApps}
            </a>
          </p>
        )}
        <TroubleHere />
        <Guard key={place.parts[0] ?? ''}>
          <Lazy place={place} load={pageAt(place.parts)} drawn={drawn} />
        </Guard>
      </main>
      <footer class="choices">
        <LanguageChoice change={changeLanguage} />
        <ThemeChoice />
      </footer>
      <Keys />
    </>
  );
}

/** Closes what was opened over the page, at Escape and at another place. */
function closeOnLeaving() {
  const close = (event: Event) => {
    if (event instanceof KeyboardEvent && event.key !== 'Escape') return;
    document
      .querySelectorAll<HTMLDetailsElement>('.top details')
      .forEach((one) => (one.open = false));
  };
  const types = ['keydown', 'hashchange'];
  types.forEach((type) => addEventListener(type, close));
  return () => types.forEach((type) => removeEventListener(type, close));
}

function Menu({ now }: { now: Entry | undefined }) {
  const to = (one: Entry, kind: string) => (
    <a
      key={one.to}
      class={kind}
      href={`#/${one.to}`}
      aria-current={one === now ? 'page' : undefined}
    >
      <Icon name={one.icon} />
      {one.title()}
    </a>
  );
  return (
    <nav id="menu" aria-label={app().menu}>
      {MENU.map((one, i) => to(one, i < NEAR ? '' : 'rare'))}
      <details>
        <summary>
          <Icon name="menu" />
          {app().more}
        </summary>
        <div class="popover">{MENU.slice(NEAR).map((one) => to(one, 'button quiet'))}</div>
      </details>
    </nav>
  );
}
