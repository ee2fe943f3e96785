/** Asks for box care, and says which Debian packages a module lacks. */
import type { ComponentChildren } from 'preact';
import { call, get, path } from '../api';
import { ended } from '../jobs';
import { useLive } from '../live';
import { poll } from '../poll';
import { said } from '../said';
import type { Job, Module, ModulePackages } from '../types';
import { needs } from './needs.lang';

/** A module whose first start fails is started again several times within these. */
const LOOKS = 45;

class Failed extends Error {
  override toString() {
    return this.message;
  }
}

/** Runs an action below `/v1/box` to its end, and throws unless it succeeded. */
export async function care(action: string, body: object = {}): Promise<void> {
  const { state, problem } = await ended(await call<Job>('POST', `/v1/box/${action}`, body));
  if (state === 'done') return;
  throw new Failed(problem?.detail ? said(problem.detail, problem.detail_said) : needs().cancelled);
}

/** Turns a module on, with its packages and these settings; throws the cause unless it starts. */
export async function enable(id: string, settings: object): Promise<void> {
  const { missing } = await get<ModulePackages>(path`/v1/box/packages/${id}`);
  if (missing.length > 0) await care(`packages/${id}`);
  const config = path`/v1/modules/${id}/config`;
  const before = await get<Record<string, object>>(config);
  const merged = Object.entries(settings).map(([key, value]) => [
    key,
    typeof value === 'object' ? { ...before[key], ...value } : value,
  ]);
  await call('PUT', config, { ...before, ...Object.fromEntries(merged), enabled: true });
  const read = () => get<Module>(path`/v1/modules/${id}`);
  if (await poll(LOOKS, async () => (await read()).phase === 'running')) return;
  const { evidence, evidence_said } = await read();
  throw new Failed(said(evidence, evidence_said));
}

export function usePackages(module: string, wanted: boolean) {
  return useLive<ModulePackages>(wanted ? path`/v1/box/packages/${module}` : undefined);
}

export function CareOff() {
  return (
    <p>
      {needs().careOff} <code>cloudy box enable</code>
    </p>
  );
}

export function MissingPackages({
  packages,
  children,
}: {
  packages: ModulePackages;
  children?: ComponentChildren;
}) {
  const t = needs();
  return (
    <div class="waits">
      <p>
        <strong>{t.missing(packages.missing.join(', '))}</strong>
      </p>
      {packages.installable ? <p>{t.fromDebian}</p> : <CareOff />}
      {children}
    </div>
  );
}
