/** Who has told this box the time, and how wrong its clock is. */
import { span, texts } from 'cloudy/i18n';
import { ofModule, useLive } from 'cloudy/live';
import { Await, Card, Facts } from 'cloudy/ui';

interface Clock {
  source?: string;
  ahead: number;
  neighbours: string[];
}

const words = texts(
  {
    title: 'The clock of this box',
    right: 'It is right.',
    ahead: (by: string) => `It is ${by} fast.`,
    behind: (by: string) => `It is ${by} slow.`,
    unknown: 'There is nobody to compare it with yet.',
    asked: 'Neighbours asked',
    none: 'none',
  },
  {
    title: 'El rellotge d’aquest equip',
    right: 'Va a l’hora.',
    ahead: (by) => `Va ${by} avançat.`,
    behind: (by) => `Va ${by} endarrerit.`,
    unknown: 'Encara no hi ha ningú amb qui comparar-lo.',
    asked: 'Veïns consultats',
    none: 'cap',
  },
  {
    title: 'El reloj de este equipo',
    right: 'Está en hora.',
    ahead: (by) => `Va ${by} adelantado.`,
    behind: (by) => `Va ${by} atrasado.`,
    unknown: 'Todavía no hay nadie con quien compararlo.',
    asked: 'Vecinos consultados',
    none: 'ninguno',
  },
);

export function TimePanel() {
  const t = words();
  const live = useLive<Clock>('/v1/modules/time/clock', ofModule('time'));
  const judged = ({ source, ahead }: Clock) => {
    if (!source) return t.unknown;
    return Math.abs(ahead) < 1 ? t.right : (ahead > 0 ? t.ahead : t.behind)(span(Math.abs(ahead)));
  };
  return (
    <Await live={live}>
      {(clock) => (
        <Card title={t.title}>
          <p>{judged(clock)}</p>
          <Facts facts={[[t.asked, clock.neighbours.join(', ') || t.none]]} />
        </Card>
      )}
    </Await>
  );
}
