/** The apps that this box shares with a neighbour's. */
import { useMay } from 'cloudy/session';
import { Await, Card, Empty } from 'cloudy/ui';
import { useShared } from './apps';
import { SharedApp } from './shared';
import { standin } from './standin.lang';

export function StandInPanel() {
  const t = standin();
  const operator = useMay('operator');
  const live = useShared(operator);
  return operator ? (
    <Await live={live}>
      {({ apps }) =>
        apps.length === 0 ? (
          <Card title={t.title}>
            <Empty title={t.none}>{t.noneHow}</Empty>
          </Card>
        ) : (
          apps.map((one) => (
            <Card key={one.home + one.app} title={one.own ? one.app : t.of(one.app, one.home)}>
              <SharedApp one={one} reload={live.reload} />
            </Card>
          ))
        )
      }
    </Await>
  ) : null;
}
