/** Asks for box care, and says which Debian packages a module lacks. */
import type { ComponentChildren } from 'preact';
import { call, get, path } from '../api';
import { ended } from '../jobs';
import { useLive } from '../live';
import { said } from '../said';
import type { Job, Module, ModulePackages } from '../types';
import { needs } from './needs.lang';

const LOOKS = 45;
const PAUSE_MILLIS = 1000;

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
  // Its first attempt fails while the public page still has its port.
  for (let look = 0; ; look++) {
    const module = await get<Module>(path`/v1/modules/${id}`);
    if (module.phase === 'running') return;
    if (look === LOOKS) throw new Failed(said(module.evidence, module.evidence_said));
    await new Promise((resume) => setTimeout(resume, PAUSE_MILLIS));
  }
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
