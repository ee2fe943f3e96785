/** The recovery sheet, to be printed: it is asked for anew each time, and never kept. */
import { useState } from 'preact/hooks';
import { call } from 'cloudy/api';
import { Button, Card, Facts } from 'cloudy/ui';
import { Code } from 'cloudy/ui/qr';
import { copies } from './copies.lang';

interface Recovery {
  node: string;
  key: string;
  places: { node: string; address: string }[];
  squares: string[];
}

export function Sheet() {
  const t = copies();
  const [sheet, setSheet] = useState<Recovery>();
  const show = async () => setSheet(await call<Recovery>('POST', '/v1/modules/copies/sheet', {}));
  return (
    <Card title={t.sheet}>
      <p class="dim">{t.sheetHow}</p>
      {sheet ? (
        <>
          <Paper sheet={sheet} />
          <div class="row end">
            <Button onClick={() => setSheet(undefined)}>{t.hide}</Button>
            <Button kind="primary" onClick={() => window.print()}>
              {t.print}
            </Button>
          </div>
        </>
      ) : (
        <Button onClick={show}>{t.show}</Button>
      )}
    </Card>
  );
}

function Paper({ sheet }: { sheet: Recovery }) {
  const t = copies();
  const first = sheet.places[0]?.node ?? 'NODE';
  return (
    <div class="paper">
      <h3>{t.sheetOf(sheet.node)}</h3>
      <p>{t.secret}</p>
      <Facts
        facts={[
          [t.key, <code class="wrap">{sheet.key}</code>],
          [t.places, sheet.places.map((one) => `${one.node} (${one.address})`).join(', ')],
        ]}
      />
      <Code squares={sheet.squares} label={t.code} />
      <p>{t.steps}</p>
      <pre>{`apt install ./cloudy_*_all.deb restic\ncloudy restore --from ${first}`}</pre>
    </div>
  );
}
