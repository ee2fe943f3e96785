// A client of the node and of each module, from the types that openapi-typescript generates.
// GeneratedClientIT compiles it: every value below must have the type that it is given.
import createClient from 'openapi-fetch';
import type { components, paths } from './api.mjs';

const node = createClient<paths>({ baseUrl: 'http://127.0.0.1:7000' });

function answer<T>({ data, error }: { data?: T; error?: components['schemas']['Problem'] }): T {
  if (data === undefined) {
    throw new Error(error?.detail);
  }
  return data;
}

export async function core(): Promise<string[]> {
  const job = answer(await node.POST('/v1/backups', { body: { stack: 'wiki' } }));
  const listOrStream = answer(await node.GET('/v1/events'));
  const events = typeof listOrStream === 'string' ? [] : listOrStream.events;
  const actions = events.flatMap(({ data }) => ('action' in data ? [data.action] : []));
  return [job.result?.id ?? job.state, ...actions];
}

export async function members(): Promise<string[]> {
  const names: string[] = [];
  for (let cursor: string | undefined = 'start'; cursor !== undefined; ) {
    const page: components['schemas']['Members'] = answer(
      await node.GET('/v1/members', { params: { query: { cursor, limit: 500 } } }),
    );
    names.push(...page.members.map((member) => member.name));
    cursor = page.next_cursor;
  }
  return names;
}

export async function bind(): Promise<(number | null | undefined)[]> {
  const { zones } = answer(await node.GET('/v1/modules/bind/zones'));
  const statistics = answer(await node.GET('/v1/modules/bind/statistics'));
  return [statistics.rcodes?.NOERROR, ...zones.map((zone) => zone.serial)];
}

export async function copies(): Promise<string[] | undefined> {
  const job = answer(await node.POST('/v1/modules/copies/trials', { body: { stack: 'wiki' } }));
  return job.result?.lacking;
}

export async function graphs(): Promise<(number | null)[]> {
  const { devices } = answer(await node.GET('/v1/modules/graphs/devices'));
  const params = { path: { device: devices[0].id }, query: { measure: 'ping' } };
  const { series } = answer(
    await node.GET('/v1/modules/graphs/devices/{device}/series', { params }),
  );
  // @ts-expect-error An answer has the described fields alone.
  void devices[0].colour;
  return [devices[0].ports[0].radio?.signal ?? null, ...series[0].values];
}

export async function images(): Promise<number> {
  return answer(await node.GET('/v1/modules/images/shared')).months.length;
}

export async function peerstreamer(): Promise<string | undefined> {
  // @ts-expect-error A source is needed.
  await node.POST('/v1/modules/peerstreamer/publish', { body: { title: 'Square' } });
  const body = { source: 'device:/dev/video0', title: 'Square', kbit: 500 };
  return answer(await node.POST('/v1/modules/peerstreamer/publish', { body })).hls;
}

export async function relay(): Promise<string[]> {
  const body = { name: 'wiki.example.org' };
  return answer(await node.POST('/v1/modules/relay/names', { body })).names.map((it) => it.name);
}

export async function squid(): Promise<number> {
  return answer(await node.GET('/v1/modules/squid/statistics')).traffic.hit_ratio;
}

export async function standin(): Promise<string[]> {
  return answer(await node.GET('/v1/modules/standin/apps')).neighbours;
}

export async function syncthing(): Promise<string[]> {
  // @ts-expect-error The number of versions is no text.
  await node.POST('/v1/modules/syncthing/folders', { body: { label: 'Photos', versions: 'few' } });
  const body = { label: 'Photos', versions: 5 };
  const { folders } = answer(await node.POST('/v1/modules/syncthing/folders', { body }));
  return folders.map((folder) => folder.path);
}

export async function tally(): Promise<string[]> {
  return answer(await node.GET('/v1/modules/tally/totals')).nodes.map((it) => it.node);
}

export async function time(): Promise<number> {
  return answer(await node.GET('/v1/modules/time/clock')).ahead;
}

export async function watch(): Promise<string[]> {
  const body = { node: 'roof' };
  return answer(await node.POST('/v1/modules/watch/nodes', { body })).nodes.map((it) => it.node);
}

export async function web(): Promise<string[]> {
  const { sites } = answer(await node.GET('/v1/modules/web/sites'));
  return sites.flatMap((site) => site.allow?.logins ?? []);
}
