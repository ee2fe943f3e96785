/** The part of the recovery sheet that opens the copies. */
import { call } from 'cloudy/api';
import { SheetCard, useVerdicts } from 'cloudy/pages/recovery';
import { recovery } from 'cloudy/pages/recovery.lang';
import { Facts } from 'cloudy/ui';
import { Code } from 'cloudy/ui/qr';
import { copies } from './copies.lang';

interface Recovery {
  key: string;
  password: string;
  places: { node: string; address: string }[];
  squares: string[];
}

export function Sheet() {
  return <SheetCard verdicts={useVerdicts()} offSite={paper} />;
}

export async function paper() {
  const t = copies();
  const sheet = await call<Recovery>('POST', '/v1/modules/copies/sheet', {});
  const first = sheet.places[0]?.node ?? 'NODE';
  return (
    <>
      <Facts
        facts={[
          [t.key, <code class="wrap">{sheet.key}</code>],
          [t.places, sheet.places.map((one) => `${one.node} (${one.address})`).join(', ')],
        ]}
      />
      <Code squares={sheet.squares} label={t.code} />
      <p>{t.steps}</p>
      <pre>{`apt install ./cloudy_*_all.deb restic\ncloudy restore --from ${first}`}</pre>
      <p>{recovery().plain}</p>
      <pre>{`${sheet.password}\nrestic --repo FOLDER snapshots`}</pre>
    </>
  );
}
