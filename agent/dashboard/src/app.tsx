/** Who is signed in; without anybody, the door. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { call, callAsTenant, get, onSignedOut, Problem, useCsrf } from './api';
import type { Frame } from './frame';
import { choose, type Language, language } from './i18n';
import { Login, LoginAgain } from './login';
import { learn } from './said';
import { askedBy } from './second';
import { actsAsTenant, type Person, PersonContext } from './session';
import { Dialogs, Failure } from './ui';
import { dismiss } from './ui/notices';

/** Whether somebody signed in here, so that a browser without a session need not ask who it is. */
const KEY = 'cloudy.signed-in';

/** `refusal` is the node's answer to a sign-in link that did not let anybody in. */
type Who = {
  person?: Person;
  View?: typeof Frame;
  error?: unknown;
  refusal?: unknown;
  known: boolean;
};

/** Returns the code of the sign-in link in the address, and removes it from there. */
function takeLinkCode(): string | undefined {
  const code = /^#\/link\/(.+)/.exec(location.hash)?.[1];
  if (code) location.replace('#/');
  return code;
}

/** A session has ended under an open page; calls wait until the same person is back, or has gone. */
interface Lapse {
  over: Promise<boolean>;
  end: (isBack: boolean) => void;
}

export function App() {
  const [who, setWho] = useState<Who>({ known: false });
  const [, redraw] = useState(0);
  const now = useRef<{ login?: string; lapse?: Lapse }>({});

  const identify = async (refusal?: unknown) => {
    if (localStorage.getItem(KEY) === null) return setWho({ known: true, refusal });
    try {
      const [person] = await Promise.all([
        get<Person>('/v1/whoami'),
        import('./frame').catch(() => {}),
      ]);
      enter(person);
    } catch (error) {
      if (error instanceof Problem && error.status === 401) return leave(refusal);
      setWho({ known: true, error });
      setTimeout(() => void identify(), 3_000);
    }
  };
  const followLink = () => {
    const code = takeLinkCode();
    if (!code) return false;
    setWho({ known: false });
    // Whoever opens a used link again may still have its session.
    call<Person>('POST', '/v1/login/link', { code }).then(enter, (error: unknown) =>
      askedBy(error) ? leave(error) : identify(error),
    );
    return true;
  };
  const enter = (person: Person) => {
    localStorage.setItem(KEY, 'yes');
    useCsrf(person.csrf ?? '');
    callAsTenant(actsAsTenant(person));
    now.current.lapse?.end(person.login === now.current.login);
    now.current = { login: person.login };
    const frame =
      person.role === 'guest' || actsAsTenant(person)
        ? import('./guest').then((code) => code.GuestFrame)
        : import('./frame').then((code) => code.Frame);
    frame.then(
      (View) => setWho({ known: true, person, View }),
      () => location.reload(),
    );
  };
  const leave = (refusal?: unknown) => {
    localStorage.removeItem(KEY);
    now.current.lapse?.end(false);
    now.current = {};
    dismiss();
    setWho({ known: true, refusal });
  };
  const lapse = () => {
    if (now.current.login && !now.current.lapse) {
      let end: Lapse['end'] = () => {};
      const over = new Promise<boolean>((resolve) => (end = resolve));
      now.current.lapse = { over, end };
      redraw((count) => count + 1);
    }
    return now.current.lapse?.over ?? Promise.resolve(false);
  };
  useEffect(() => {
    onSignedOut(lapse);
    addEventListener('hashchange', followLink);
    if (!followLink()) void identify();
    void learn().then(() => redraw((count) => count + 1));
  }, []);

  const changeLanguage = (language: Language) => {
    choose(language);
    redraw((count) => count + 1);
    void learn().then(() => redraw((count) => count + 1));
  };
  const { person, View } = who;
  const lapsed = now.current.lapse !== undefined;
  return (
    <div key={language()}>
      {!who.known ? (
        <p class="loading alone" role="status">
          Cloudy
        </p>
      ) : who.error ? (
        <Failure error={who.error} retry={() => void identify()} />
      ) : person && View ? (
        <PersonContext.Provider value={person} key={person.login}>
          <View lapsed={lapsed} changeLanguage={changeLanguage} leave={() => leave()} />
          {lapsed && <LoginAgain login={person.login} enter={enter} leave={() => leave()} />}
        </PersonContext.Provider>
      ) : (
        <Login refusal={who.refusal} enter={enter} changeLanguage={changeLanguage} />
      )}
      <Dialogs />
    </div>
  );
}
