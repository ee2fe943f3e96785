/** Who asks for a public name, and which are led to whom. */
import { call } from 'cloudy/api';
import { bytes } from 'cloudy/i18n';
import { plain } from 'cloudy/plain';
import { useMay } from 'cloudy/session';
import { Await, Button, Card, Empty, State } from 'cloudy/ui';
import { type Name, NAMES, useNames } from './names';
import { relay } from './relay.lang';

const TONES = {
  asks: 'waiting',
  led: 'ok',
  away: 'unknown',
  spent: 'warning',
  refused: 'off',
};

export function RelayPanel() {
  const t = relay();
  const [operator, admin] = [useMay('operator'), useMay('admin')];
  const live = useNames(operator);
  const allow = ({ name, node }: Name) => call('POST', NAMES, { name, node }).then(live.reload);
  const refuse = ({ name }: Name) => call('DELETE', `${NAMES}/${name}`).then(live.reload);
  const isAgreed = ({ state }: Name) => state !== 'asks' && state !== 'refused';
  return operator ? (
    <Card title={t.title}>
      <Await live={live}>
        {({ names, monthly }) =>
          names.length === 0 ? (
            <Empty title={t.none} />
          ) : (
            <ul class="list">
              {names.map((one) => (
                <li key={`${one.name} ${one.node}`}>
                  <span class="grow row">
                    <strong>{one.name}</strong>
                    <State state={TONES[one.state]} word={t[one.state]} />
                    <span class="dim">
                      {plain(one.node)}
                      {isAgreed(one) && `; ${t.used(bytes(one.bytes), bytes(monthly))}`}
                    </span>
                  </span>
                  {admin && !isAgreed(one) && (
                    <Button kind="primary" onClick={() => allow(one)}>
                      {t.allow}
                    </Button>
                  )}
                  {admin && one.state !== 'refused' && (
                    <Button onClick={() => refuse(one)}>{isAgreed(one) ? t.off : t.refuse}</Button>
                  )}
                </li>
              ))}
            </ul>
          )
        }
      </Await>
    </Card>
  ) : null;
}
