/** What stands at the top of pages: the title, the way back, the parts one can look at. */
import { type ComponentChildren, createContext } from 'preact';
import { useContext, useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { link } from '../router';
import { Icon } from './icons';

/** What a page shows below its head beside its own, given by whatever is around it. */
export const BelowHead = createContext<ComponentChildren>(null);

export function Page({
  picture,
  title,
  lead,
  actions,
  children,
}: {
  picture?: ComponentChildren;
  title: ComponentChildren;
  lead?: ComponentChildren;
  actions?: ComponentChildren;
  children: ComponentChildren;
}) {
  useEffect(() => {
    if (typeof title === 'string') document.title = `${title} · Cloudy`;
  }, [title]);
  return (
    <>
      <header class="page-head">
        <div class="about">
          {picture}
          <div>
            <h1 tabIndex={-1}>{title}</h1> {lead && <p class="lead">{lead}</p>}
          </div>
        </div>
        {actions && <div class="row">{actions}</div>}
      </header>
      {useContext(BelowHead)}
      {children}
    </>
  );
}

/** The way from one thing back to all of its kind. */
export function Back({ to, children }: { to: string[]; children: ComponentChildren }) {
  return (
    <a class="back" href={link(...to)}>
      <Icon name="back" />
      {children}
    </a>
  );
}

/** The parts of a page, of which one is looked at; each is a place below that of the page. */
export function Tabs({
  page,
  label,
  tabs,
  now,
}: {
  page: string;
  label: string;
  tabs: [name: string, title: string][];
  now: string;
}) {
  const list = useRef<HTMLElement>(null);
  // On a phone not all of them are seen at once.
  useLayoutEffect(() => {
    list.current!.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [now]);
  return (
    <nav class="tabs" aria-label={label} ref={list}>
      {tabs.map(([name, title]) => (
        <a href={link(page, name)} aria-current={name === now ? 'page' : undefined}>
          {title}
        </a>
      ))}
    </nav>
  );
}
