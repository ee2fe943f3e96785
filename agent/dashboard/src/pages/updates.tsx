/** What neighbours have found of an app's next version, and when it is updated. */
import { call, path } from '../api';
import { texts } from '../i18n';
import { useLive } from '../live';
import { useMay } from '../session';
import type { Trial, UpdateList } from '../types';
import { Failure, Field } from '../ui';
import { useState } from 'preact/hooks';
import { useAlone } from './alone';

const words = texts(
  {
    when: 'Update it',
    ask: 'When I say so',
    tried: 'When others have tried it',
    now: 'At once',
    hint: 'At night, once two neighbours have run a version for a week and none had trouble.',
    nobody: 'No neighbour has tried this version yet.',
    some: (n: number) =>
      n === 1
        ? 'One neighbour runs it, for less than a week so far.'
        : `${n} neighbours run it, for less than a week so far.`,
    week: (n: number) =>
      n === 1
        ? 'One neighbour has run it for a week, and none went back.'
        : `${n} neighbours have run it for a week, and none went back.`,
    failed: (n: number) =>
      n === 1
        ? 'One neighbour had trouble with this version.'
        : `${n} neighbours had trouble with this version.`,
  },
  {
    when: 'Actualitza-la',
    ask: 'Quan jo ho digui',
    tried: 'Quan altres l’hagin provada',
    now: 'De seguida',
    hint: 'De nit, quan dos veïns hagin fet servir una versió durant una setmana i cap no hi hagi tingut problemes.',
    nobody: 'Cap veí no ha provat encara aquesta versió.',
    some: (n) =>
      n === 1
        ? 'Un veí la fa servir des de fa menys d’una setmana.'
        : `${n} veïns la fan servir des de fa menys d’una setmana.`,
    week: (n) =>
      n === 1
        ? 'Un veí la fa servir des de fa una setmana, i ningú no ha tornat enrere.'
        : `${n} veïns la fan servir des de fa una setmana, i ningú no ha tornat enrere.`,
    failed: (n) =>
      n === 1
        ? 'Un veí ha tingut problemes amb aquesta versió.'
        : `${n} veïns han tingut problemes amb aquesta versió.`,
  },
  {
    when: 'Actualizarla',
    ask: 'Cuando yo lo diga',
    tried: 'Cuando otros la hayan probado',
    now: 'Enseguida',
    hint: 'De noche, cuando dos vecinos hayan usado una versión durante una semana y ninguno haya tenido problemas.',
    nobody: 'Ningún vecino ha probado todavía esta versión.',
    some: (n) =>
      n === 1
        ? 'Un vecino la usa desde hace menos de una semana.'
        : `${n} vecinos la usan desde hace menos de una semana.`,
    week: (n) =>
      n === 1
        ? 'Un vecino la usa desde hace una semana, y nadie ha vuelto atrás.'
        : `${n} vecinos la usan desde hace una semana, y nadie ha vuelto atrás.`,
    failed: (n) =>
      n === 1
        ? 'Un vecino ha tenido problemas con esta versión.'
        : `${n} vecinos han tenido problemas con esta versión.`,
  },
);

function told({ well, week, failed }: Trial) {
  const t = words();
  if (failed > 0) return t.failed(failed);
  if (week > 0) return t.week(week);
  return well > 0 ? t.some(well) : t.nobody;
}

export function Tried({ stack }: { stack: string }) {
  const alone = useAlone();
  const apps = useLive<UpdateList>('/v1/updates', ['job']).value?.apps;
  const app = apps?.find((one) => one.stack === stack);
  return app && !alone ? <p class="field">{told(app.trial)}</p> : null;
}

export function Updates({ stack }: { stack: string }) {
  const t = words();
  const operator = useMay('operator');
  const live = useLive<UpdateList>('/v1/updates', ['job']);
  const [error, setError] = useState<unknown>();
  const app = live.value?.apps.find((one) => one.stack === stack);
  const choose = (when: string) =>
    call('PUT', path`/v1/updates/${stack}`, { when })
      .then(() => setError(undefined), setError)
      .then(live.reload);
  return app ? (
    <>
      {operator && (
        <Field label={t.when} {...(app.when === 'tried' && { hint: t.hint })}>
          <select value={app.when} onChange={(event) => void choose(event.currentTarget.value)}>
            {(['ask', 'tried', 'now'] as const).map((one) => (
              <option key={one} value={one}>
                {t[one]}
              </option>
            ))}
          </select>
        </Field>
      )}
      {error !== undefined && <Failure error={error} />}
    </>
  ) : null;
}
