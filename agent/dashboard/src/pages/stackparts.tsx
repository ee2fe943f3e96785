/** The containers of a stack, and what they write. */
import { path } from '../api';
import { common } from '../common.lang';
import { link } from '../router';
import type { Stack, StackContainer } from '../types';
import { Card, State, Table } from '../ui';
import { Log } from '../ui/log';
import { containers } from './containers.lang';

/** One container of a service. */
interface Part {
  service: { name: string };
  container: StackContainer;
}

export function Parts({ stack }: { stack: Stack }) {
  const t = containers();
  return (
    <Card title={t.services} wide>
      <Table
        caption={t.services}
        rows={(stack.services ?? []).flatMap((service) =>
          service.containers.map((container) => ({ service, container })),
        )}
        id={({ container }) => container.id}
        columns={[
          { title: common().name, cell: ({ service }) => service.name },
          {
            title: common().state,
            cell: ({ container }) => (
              <State
                state={
                  container.health && container.health !== 'none'
                    ? container.health
                    : container.state
                }
              />
            ),
          },
          ...(stack.swarm
            ? [
                { title: t.node, cell: ({ container }: Part) => container.node },
                { title: t.doing, cell: ({ container }: Part) => container.status },
              ]
            : [
                {
                  title: t.image,
                  cell: ({ container }: Part) => <code>{container.image}</code>,
                },
                {
                  title: t.single,
                  cell: ({ container }: Part) => (
                    <a href={link('stacks', 'container', container.id)}>{container.name}</a>
                  ),
                },
              ]),
        ]}
      />
    </Card>
  );
}

export function StackLog({ stack }: { stack: Stack }) {
  return (
    <Log
      unmarked={stack.state !== 'failing'}
      key={(stack.services ?? [])
        .flatMap((service) => service.containers)
        .filter((container) => container.state === 'running')
        .map((container) => container.id)
        .join()}
      path={path`/v1/stacks/${stack.name}/logs?tail=200`}
    />
  );
}
