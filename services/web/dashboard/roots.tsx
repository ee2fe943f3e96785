/** Lets the owner say which root certificate may sign the box. */
import { call, get } from 'cloudy/api';
import { ofModule, useLive } from 'cloudy/live';
import { plain } from 'cloudy/plain';
import type { Services } from 'cloudy/types';
import { Button, Card } from 'cloudy/ui';
import { roots } from './roots.lang';

const CONFIG = '/v1/modules/web/config';
const NAMED = 3;

/** Any member can sign a box, so its first root counts only once the owner has compared it. */
export function FirstRoot({ root }: { root: string }) {
  const t = roots();
  const confirm = async () => call('PUT', CONFIG, { ...(await get<object>(CONFIG)), root });
  return (
    <Card title={t.first}>
      <div class="flow">
        <p>
          {t.compare} <code class="wrap">{root}</code>
        </p>
        <Button kind="primary" onClick={confirm}>
          {t.confirm}
        </Button>
      </div>
    </Card>
  );
}

/** A box that has joined with a root of its own can keep it, or take its neighbours'. */
export function OtherRoot({ own }: { own: string }) {
  const t = roots();
  const doors = useLive<Services>('/v1/services?type=door&limit=100', ['service']).value?.services;
  const config = useLive<{ root?: string }>(CONFIG, ofModule('web'));
  const signed = (root: string) => doors?.filter((one) => one.attributes.root === root) ?? [];
  const [commonest] = (doors ?? [])
    .map((one) => one.attributes.root ?? '')
    .filter((root) => /^[0-9A-F]{64}$/.test(root) && root !== own.replaceAll(':', ''))
    .sort((a, b) => signed(b).length - signed(a).length);
  // Who shares a root with more nodes than that has nothing to settle.
  if (
    !commonest ||
    !config.value ||
    signed(own.replaceAll(':', '')).length > signed(commonest).length
  )
    return null;
  const theirs = commonest.replace(/..(?=.)/g, '$&:');
  const nodes = signed(commonest)
    .slice(0, NAMED)
    .map((one) => plain(one.node));
  const choose = (root: string) => () =>
    call('PUT', CONFIG, { ...config.value, root }).then(config.reload);
  return (
    <Card title={t.title}>
      <div class="flow">
        <p>{t.other(nodes.join(', '))}</p>
        {config.value.root === theirs ? (
          <>
            <p role="status">{t.waits}</p>
            <Button onClick={choose(own)}>{t.cancel}</Button>
          </>
        ) : (
          <>
            <p>{t.keep}</p>
            <p>
              {t.take} <code class="wrap">{theirs}</code>
            </p>
            <Button onClick={choose(theirs)}>{t.use}</Button>
          </>
        )}
      </div>
    </Card>
  );
}
