/** Puts up a notice that everybody in the community sees. */
import { useRef } from 'preact/hooks';
import { call } from '../api';
import { moment, span, texts } from '../i18n';
import { useLive } from '../live';
import { plain } from '../plain';
import type { NoticeList } from '../types';
import { Button, Card, Field } from '../ui';

const HOURS = [3, 24, 72, 168, 720];

const words = texts(
  {
    title: 'A notice to everybody',
    how: 'It shows on every dashboard and public page, and disappears when its time is up.',
    text: 'Notice',
    stands: 'Show it for',
    post: 'Post',
    until: (time: string) => `until ${time}`,
    remove: 'Take down',
  },
  {
    title: 'Un avís per a tothom',
    how: 'Surt a tots els taulers i pàgines públiques, i desapareix quan s’acaba el termini.',
    text: 'Avís',
    stands: 'Mostra’l durant',
    post: 'Publica',
    until: (time) => `fins a: ${time}`,
    remove: 'Retira’l',
  },
  {
    title: 'Un aviso para todos',
    how: 'Aparece en todos los paneles y páginas públicas, y desaparece cuando termina el plazo.',
    text: 'Aviso',
    stands: 'Mostrarlo durante',
    post: 'Publicar',
    until: (time) => `hasta el ${time}`,
    remove: 'Retirar',
  },
);

export function PostNotice() {
  const t = words();
  const live = useLive<NoticeList>('/v1/notices', ['service']);
  const own = live.value?.notices.find((one) => one.own);
  const form = useRef<HTMLFormElement>(null);
  const post = async () => {
    if (!form.current!.reportValidity()) return;
    await call('POST', '/v1/notices', Object.fromEntries(new FormData(form.current!)));
    await live.reload();
  };
  return (
    <Card title={t.title}>
      <p class="dim">{t.how}</p>
      {own ? (
        <div class="row" role="status">
          <p class="grow">
            {plain(own.text)} <span class="dim">({t.until(moment(own.until))})</span>
          </p>
          <Button onClick={() => call('DELETE', '/v1/notices').then(live.reload)}>
            {t.remove}
          </Button>
        </div>
      ) : (
        <form ref={form} onSubmit={(event) => event.preventDefault()}>
          <Field label={t.text}>
            <input name="text" required maxLength={200} />
          </Field>
          <Field label={t.stands}>
            <select name="valid">
              {HOURS.map((hours) => (
                <option key={hours} value={`${hours}h`}>
                  {span(hours * 3600)}
                </option>
              ))}
            </select>
          </Field>
          <div class="row end">
            <Button type="submit" onClick={post}>
              {t.post}
            </Button>
          </div>
        </form>
      )}
    </Card>
  );
}
