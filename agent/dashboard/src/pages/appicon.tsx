import { path } from '../api';
import type { AppSummary } from '../types';
import { Picture } from '../ui/tile';

/** The icon of an app in the store, or a tile if it has none. */
export function AppIcon({ app, size = '' }: { app: AppSummary; size?: '' | 's' | 'l' }) {
  const src = app.icon ? path`/v1/apps/${app.id}/icon?catalogue=${app.catalogue}` : undefined;
  return <Picture name={app.id} title={app.title} src={src} size={size} />;
}
