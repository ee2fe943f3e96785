/** Installed apps and stacks; on the page of one, how to get in. */
import type { Place } from '../router';
import { BelowHead } from '../ui';
import { Entrance, useInstalled } from './myapps';
import { Stacks } from './stacks';

export function InstalledPage({ place }: { place: Place }) {
  const [, tab, name] = place.parts;
  const below = tab === 'of' && name ? <Access name={name} key={name} /> : null;
  return (
    <BelowHead.Provider value={below}>
      <Stacks place={place} />
    </BelowHead.Provider>
  );
}

function Access({ name }: { name: string }) {
  const live = useInstalled();
  const app = live.value?.installed.find((one) => one.name === name);
  if (!app || app.install_failed || !(app.url || app.home || app.address || app.login)) return null;
  return (
    <div class="access row">
      <Entrance app={app} />
    </div>
  );
}
