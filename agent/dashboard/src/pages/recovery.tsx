/** The recovery sheet, to be printed: it is asked for anew each time, and never kept. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { BackupSheet, BackupVerdicts } from '../types';
import { call, download } from '../api';
import { type Live, useLive } from '../live';
import { useMay } from '../session';
import { Button, Card, State } from '../ui';
import { recovery } from './recovery.lang';

/** Whether each app would come back on a new box, as the node judges it. */
export function useVerdicts(): Live<BackupVerdicts> {
  return useLive<BackupVerdicts>(useMay('operator') ? '/v1/backup-verdicts' : undefined, [
    'job',
    'module',
  ]);
}

/** `offSite` fetches the part of the sheet that opens the copies off this box. */
export function SheetCard({
  verdicts,
  offSite,
}: {
  verdicts: Live<BackupVerdicts>;
  offSite?: () => Promise<ComponentChildren>;
}) {
  const t = recovery();
  const [sheet, setSheet] = useState<BackupSheet & { more: ComponentChildren }>();
  const show = async () =>
    setSheet({
      ...(await call<BackupSheet>('POST', '/v1/backup-sheet', {})),
      more: await offSite?.(),
    });
  const confirm = async () => {
    await call('POST', '/v1/backup-sheet/saved', { code: sheet!.code });
    await verdicts.reload();
    setSheet(undefined);
  };
  const saved = verdicts.value?.sheet_saved;
  return (
    <Card title={t.sheet}>
      {verdicts.value && (
        <p>
          <State state={saved ? 'ok' : 'warning'} word={saved ? t.isSaved : t.notSaved} />
        </p>
      )}
      <p class="dim">{t.sheetHow}</p>
      {sheet ? (
        <>
          <div class="paper spaced">
            <h3>{t.sheetOf(sheet.node)}</h3>
            <p>{t.secret}</p>
            {sheet.more}
            <p>{t.local}</p>
            <pre>{`Local password: ${sheet.password ?? '–'}\ncloudy backup unlock\nrestic --repo ${sheet.repository} snapshots`}</pre>
          </div>
          <div class="row end">
            <Button onClick={() => setSheet(undefined)}>{t.hide}</Button>
            <Button
              onClick={() =>
                download(
                  `data:text/plain;charset=utf-8,${encodeURIComponent(sheet.text)}`,
                  `recovery-${sheet.node}.txt`,
                )
              }
            >
              {t.download}
            </Button>
            <Button onClick={confirm}>{t.confirm}</Button>
            <Button kind="primary" onClick={() => window.print()}>
              {t.print}
            </Button>
          </div>
        </>
      ) : (
        <div class="spaced">
          <Button onClick={show}>{t.show}</Button>
        </div>
      )}
    </Card>
  );
}
