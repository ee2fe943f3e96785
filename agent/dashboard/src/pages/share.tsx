/** Sharing with the community what runs already, and what is kept from it. */
import { useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { common } from '../common.lang';
import { useLive } from '../live';
import { link, onwards, type Place } from '../router';
import { useMay } from '../session';
import { Back, Button, Card, Empty, Failure, Field, Page, toast } from '../ui';
import { people } from './people.lang';
import { services } from './services.lang';

const TYPES = ['website', 'files', 'wiki', 'chat', 'radio', 'games', 'weather', 'camera'];
const SCHEMES = ['http', 'https', 'tcp', 'udp'];

export function Share({ place: { query } }: { place: Place }) {
  const t = services();
  const operator = useMay('operator');
  const form = useRef<HTMLFormElement>(null);
  const [error, setError] = useState<unknown>();
  const share = async () => {
    if (!form.current!.reportValidity()) return;
    const go = onwards();
    const given = Object.fromEntries(new FormData(form.current!)) as Record<string, string>;
    const { scheme, host, port, path, ...about } = given;
    const web = scheme!.startsWith('http');
    const endpoint = {
      scheme,
      port: Number(port),
      ...(host ? { host } : {}),
      ...(web && { path }),
    };
    setError(undefined);
    try {
      await call('POST', '/v1/announcements', { ...about, endpoints: [endpoint] });
    } catch (refusal) {
      setError(refusal);
      return;
    }
    toast(t.shared(given.name!));
    go('services');
  };
  if (!operator) {
    return (
      <Page title={t.share}>
        <Empty title={people().roles.operator} />
      </Page>
    );
  }
  return (
    <>
      <Back to={['services']}>{t.back}</Back>
      <Page title={t.share} lead={t.shareHow}>
        <Card>
          <form class="narrow" ref={form} onSubmit={(event) => event.preventDefault()}>
            <Field label={common().name} hint={t.nameHint}>
              <input name="name" required maxLength={64} defaultValue={query.get('name') ?? ''} />
            </Field>
            <Field label={t.what} hint={t.whatHint}>
              <input
                name="type"
                required
                list="types"
                defaultValue={query.has('scheme') ? '' : 'website'}
              />
            </Field>
            <datalist id="types">
              {TYPES.map((type) => (
                <option value={type} />
              ))}
            </datalist>
            <Field label={t.port} hint={t.portHint}>
              <input
                name="port"
                type="number"
                min={1}
                max={65535}
                required
                defaultValue={query.get('port') || '80'}
              />
            </Field>
            <details>
              <summary>{t.advanced}</summary>
              <Field label={t.about}>
                <input name="description" maxLength={200} />
              </Field>
              <Field label={t.scheme}>
                <select name="scheme">
                  {SCHEMES.map((scheme) => (
                    <option value={scheme} selected={scheme === query.get('scheme') || undefined}>
                      {scheme}
                    </option>
                  ))}
                </select>
              </Field>
              <Field label={t.path}>
                <input name="path" defaultValue={query.get('path') || '/'} />
              </Field>
              <Field label={t.host}>
                <input name="host" />
              </Field>
            </details>
            {error !== undefined && <Failure error={error} />}
            <div class="row end">
              <a class="button" href={link('services')}>
                {common().cancel}
              </a>
              <Button kind="primary" type="submit" onClick={share}>
                {t.shareIt}
              </Button>
            </div>
          </form>
        </Card>
      </Page>
    </>
  );
}

/** Services of containers that somebody took off the list, with the way back. */
export function Unshared() {
  const t = services();
  const live = useLive<{ unshared?: { id: string; name: string; type: string }[] }>(
    '/v1/announcements',
    ['service'],
  );
  const unshared = live.value?.unshared ?? [];
  const share = async (id: string) => {
    await call('POST', path`/v1/announcements/${id}/share`, {});
    await live.reload();
  };
  return unshared.length === 0 ? null : (
    <Card title={t.unshared}>
      <ul class="list">
        {unshared.map((one) => (
          <li key={one.id}>
            <span class="grow">
              {one.name} <span class="dim">{one.type}</span>
            </span>
            <Button icon="share" onClick={() => share(one.id)}>
              {t.shareIt}
            </Button>
          </li>
        ))}
      </ul>
    </Card>
  );
}
