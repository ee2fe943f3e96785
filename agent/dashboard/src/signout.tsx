/** The button that ends the session. */

import { call } from './api';
import { app } from './app.lang';
import { Button } from './ui';

export function SignOut({ leave }: { leave: () => void }) {
  const signOut = async () => {
    await call('POST', '/v1/logout', { device: true });
    leave();
  };
  return (
    <Button
      kind="quiet"
      icon="out"
      title={app().signOut}
      aria-label={app().signOut}
      onClick={signOut}
    />
  );
}
