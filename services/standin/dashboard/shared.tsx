/** How one app is that two boxes share, and what can be done about it. */
import { useRef } from 'preact/hooks';
import { call, path } from 'cloudy/api';
import { bytes, moment, span } from 'cloudy/i18n';
import { begin, ended } from 'cloudy/jobs';
import { plain } from 'cloudy/plain';
import { onwards } from 'cloudy/router';
import { said } from 'cloudy/said';
import { useMay } from 'cloudy/session';
import { Ago, ask, Button, Facts, Field, Fold, State, toast } from 'cloudy/ui';
import { at, type Shared, TONES } from './apps';
import { standin } from './standin.lang';

interface Props {
  one: Shared;
  reload: () => unknown;
}

export function SharedApp({ one, reload }: Props) {
  const t = standin();
  const admin = useMay('admin');
  const [home, neighbour] = [plain(one.home), plain(one.neighbour)];
  const isMine = !one.own && one.state === 'asked';
  const waits = ['ready', 'not-ready', 'stale', 'unheard', 'shown'].includes(one.state);
  return (
    <>
      <p>
        <State
          state={TONES[one.state]}
          word={isMine ? t.yours : t.states(home, neighbour)[one.state]}
        />
      </p>
      {one.problem && <p class="remedy">{said(one.problem, one.problem_said)}</p>}
      {one.transfer && <p class="dim">{said(one.transfer, one.transfer_said)}</p>}
      {isMine && <p>{one.silence_minutes ? t.agreeing(home) : t.agreeingMove(home)}</p>}
      <Facts
        facts={[
          [t.size, isMine && bytes(one.bytes)],
          [t.asOf, waits && one.as_of && <Ago time={one.as_of} />],
          [t.rehearsed, waits && one.rehearsed && <Ago time={one.rehearsed} />],
          [t.after, waits && one.silence_minutes && span(60 * one.silence_minutes)],
          [t.upIn, waits && one.restore_seconds && span(one.restore_seconds)],
          [t.deputies, waits && one.deputies.map(plain).join(', ')],
          [t.openedBy, one.state === 'carried' && one.opened_by && plain(one.opened_by)],
          [t.keptIn, one.kept.join(', ')],
        ].filter((fact): fact is [string, string] => Boolean(fact[1]))}
      />
      {one.own && waits && one.link && (
        <p class="spaced">
          <a href={one.link} target="_blank" rel="noreferrer">
            {t.takeOver(neighbour)}
          </a>
          <br />
          <span class="dim">{t.untried}</span>
        </p>
      )}
      {one.state === 'torn' && <Choice one={one} reload={reload} />}
      {admin && <Deeds one={one} reload={reload} />}
    </>
  );
}

function Choice({ one, reload }: Props) {
  const t = standin();
  const admin = useMay('admin');
  const openOwn = async () => {
    const go = onwards();
    const as = `${one.app.slice(0, 30)}-aside-${one.kept.length}`;
    const job = await begin('POST', path`/v1/backups/${one.kept.at(-1)!}/restore`, { as });
    if ((await ended(job)).state === 'done') go('stacks', 'of', as);
  };
  const choose = async (node: string) => {
    await call('POST', `${at(one)}/choose`, { node });
    toast(t.chosen(plain(node)), 'ok');
    reload();
  };
  return (
    <>
      <p>{t.choosing}</p>
      <ul class="list">
        {one.versions.map(({ node, changed, files }) => (
          <li key={node}>
            <span class="grow">
              <strong>{plain(node)}</strong>
              {changed && `: ${t.changed(moment(changed))}`}
              <br />
              <span class="dim">{files.map(plain).join(', ')}</span>
            </span>
            {node === one.home
              ? admin && <Button onClick={openOwn}>{t.lookAt}</Button>
              : one.link && (
                  <a class="button" href={one.link} target="_blank" rel="noreferrer">
                    {t.lookAt}
                  </a>
                )}
            {admin && <Button onClick={() => choose(node)}>{t.choose(plain(node))}</Button>}
          </li>
        ))}
      </ul>
    </>
  );
}

function Deeds({ one, reload }: Props) {
  const t = standin();
  const password = useRef<HTMLInputElement>(null);
  const asked = !one.own && ['asked', 'refused'].includes(one.state);
  const away = ['carried', 'moved', 'torn', 'nowhere'].includes(one.state);
  const hasCopy = !one.own && one.as_of !== undefined && one.state !== 'kept';
  const sure = (title: string, loses: string, deed: () => unknown) => async () => {
    if (await ask(title, loses, title)) await deed();
  };
  const end = () => call('DELETE', at(one)).then(reload);
  const open = () => begin('POST', `${at(one)}/open`, { password: password.current?.value ?? '' });
  const keep = () => begin('POST', `${at(one)}/keep`);
  const ending = one.state === 'kept' && !one.own ? t.endKept : away ? t.endAway : t.endLoses;
  return (
    <>
      <div class="row spaced">
        {asked && (
          <Button kind="primary" onClick={() => call('POST', `${at(one)}/allow`, {}).then(reload)}>
            {t.allow}
          </Button>
        )}
        {asked && one.state === 'asked' && <Button onClick={end}>{t.refuse}</Button>}
        {one.own && away && (!one.heard || one.state === 'nowhere') && (
          <Button onClick={sure(t.runHere, t.runHereLoses(plain(one.neighbour)), open)}>
            {t.runHere}
          </Button>
        )}
        {!asked && one.state !== 'changing' && (one.own || !away) && (
          <Button onClick={sure(t.end, ending, end)}>{t.end}</Button>
        )}
      </div>
      {hasCopy && (
        <div class="spaced">
          <Fold title={t.whenDead(plain(one.home))}>
            {!away && (
              <form class="narrow" noValidate onSubmit={(event) => event.preventDefault()}>
                <Field label={t.password} hint={t.passwordHint}>
                  <input ref={password} autocomplete="off" spellcheck={false} />
                </Field>
                <Button type="submit" onClick={open}>
                  {t.open}
                </Button>
              </form>
            )}
            <p class="spaced">{t.keepWhen}</p>
            <Button onClick={sure(t.keep, t.keepLoses(plain(one.home)), keep)}>{t.keep}</Button>
          </Fold>
        </div>
      )}
    </>
  );
}
