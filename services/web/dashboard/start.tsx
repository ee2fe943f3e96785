/** The guide's step for names: done when this device has opened the node's name by HTTPS. */
import { useState } from 'preact/hooks';
import { useLive } from 'cloudy/live';
import { enable } from 'cloudy/pages/needs';
import { useOpens, useOwnUrl } from 'cloudy/probe';
import type { Step } from 'cloudy/rooms';
import { said } from 'cloudy/said';
import type { Agent, Module } from 'cloudy/types';
import { Button } from 'cloudy/ui';
import { Way } from 'cloudy/ui/way';
import { ThisDevice } from './device';
import { device } from './device.lang';
import { CommunityDomain } from './domain';
import { type Made, Root } from './signing';

export default function useSteps(modules: Module[]): Step[] {
  const t = device();
  const module = modules.find((one) => one.id === 'web');
  const url = useOwnUrl(module?.phase === 'running');
  const secure = url?.startsWith('https:') ? url : undefined;
  const works = useOpens(secure);
  const members = useLive<Agent>('/v1/agent').value?.members;
  const [made, keep] = useState<Made>();
  const turnOn = () => enable('bind', {}).then(() => enable('web', { trusted: true }));
  const body = () => {
    // The proxy may be on for the home network alone.
    if (!module?.enabled || (!secure && !modules.some((one) => one.id === 'bind' && one.enabled)))
      return (
        <>
          <p>{t.httpsHow}</p>
          <Button kind="primary" onClick={turnOn}>
            {t.turnOn}
          </Button>
        </>
      );
    if (!url || !members) return <p>{said(module.evidence, module.evidence_said)}</p>;
    if (secure) return <ThisDevice url={secure} works={works} />;
    // A second root would split the community.
    if (members.alive + members.failed + members.left > 1)
      return (
        <>
          <p>{t.askToSign}</p>
          <Way to={['modules', 'web']} word={t.toNames} />
          <CommunityDomain />
        </>
      );
    return (
      <>
        <h3>{t.root}</h3>
        <p>{t.rootWhy}</p>
        <Root signs made={made} keep={keep} />
      </>
    );
  };
  return [{ order: 90, name: 'names', title: t.https, done: works === true, body: body() }];
}
