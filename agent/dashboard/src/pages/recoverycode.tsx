/** A local admin's code for a forgotten password. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { RecoveryCode, RecoveryCodeState } from '../types';
import { call } from '../api';
import { useLive } from '../live';
import { usePerson } from '../session';
import { Button, Card, Copy, Failure } from '../ui';
import { PasswordField } from '../ui/password';
import { forgotten } from './forgotten.lang';
import { people } from './people.lang';

const PATH = '/v1/recovery-code';
/** Where the form of the first start leaves the code. */
const FROM_SETUP = 'cloudy.recovery-code';

/** The guide shows it only while there is something to do. */
export function RecoveryCodeCard({ inGuide = false }: { inGuide?: boolean }) {
  const t = forgotten();
  const { role, means } = usePerson();
  const live = useLive<RecoveryCodeState>(role === 'admin' && means === 'local' ? PATH : undefined);
  const [code, show] = useState(sessionStorage.getItem(FROM_SETUP));
  const [asking, setAsking] = useState(false);
  const [error, setError] = useState<unknown>();
  const password = useRef<HTMLInputElement>(null);
  useEffect(() => sessionStorage.removeItem(FROM_SETUP), []);
  const create = async () => {
    if (!asking) return setAsking(true);
    if (!password.current!.reportValidity()) return;
    setError(undefined);
    try {
      show((await call<RecoveryCode>('POST', PATH, { password: password.current!.value })).code);
    } catch (refusal) {
      return setError(refusal);
    }
    setAsking(false);
    await live.reload();
  };
  if (!live.value || (inGuide && live.value.created && !code)) return null;
  return (
    <Card title={t.title} wide={inGuide}>
      {code ? (
        <>
          <p>{t.keep}</p>
          <p class="row">
            <code class="wrap">{code}</code>
            <Copy text={code} />
          </p>
          <Button onClick={() => show(null)}>{t.kept}</Button>
        </>
      ) : (
        <form class="flow" onSubmit={(event) => event.preventDefault()}>
          <p>{live.value.created ? t.has : t.none}</p>
          {asking && (
            <PasswordField
              label={people().current}
              input={password}
              autocomplete="current-password"
            />
          )}
          {error !== undefined && <Failure error={error} />}
          <Button type="submit" onClick={create}>
            {t.create}
          </Button>
        </form>
      )}
    </Card>
  );
}
