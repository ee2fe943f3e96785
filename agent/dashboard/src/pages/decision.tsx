/** What somebody has to say yes to, or fill in, before a stack or an app may run. */
import { useRef, useState } from 'preact/hooks';
import { call, path } from '../api';
import { plain } from '../plain';
import { said } from '../said';
import { useMay } from '../session';
import type { Refusals as Plan, StackAsk as Asked } from '../types';
import { Field } from '../ui';
import { containers } from './containers.lang';

export interface Answers {
  variables: Record<string, string>;
  allow: string[];
}

/** Asks the policy about a stack's files, with what was answered so far. */
export function useCheck() {
  const [plan, setPlan] = useState<Plan>();
  const [answers, setAnswers] = useState<Answers>({ variables: {}, allow: [] });
  const judged = useRef('');
  /** The plan of the last check, for its caller, which has no later render to wait for. */
  const last = useRef<Plan>();
  /** Returns the answers with which the files are allowed; what other files needed is none. */
  const check = async (
    name: string,
    files: object,
    swarm = false,
  ): Promise<Answers | undefined> => {
    const same = judged.current === JSON.stringify(files);
    const given = same ? answers : { ...answers, allow: [] };
    // What was said of other files is not true of these.
    if (!same) setPlan(undefined);
    const found = await call<Plan>('POST', path`/v1/stacks/${name}/validate`, {
      files,
      ...given,
      ...(swarm && { swarm }),
    });
    judged.current = JSON.stringify(files);
    last.current = found;
    setPlan(found);
    setAnswers(given);
    return found.allowed ? given : undefined;
  };
  return { plan, answers, setAnswers, check, last };
}

/** The questions of a plan; those that were answered stay, so that one can think again. */
export function Decision({ plan, answers, setAnswers }: ReturnType<typeof useCheck>) {
  if (!plan) return null;
  const open = plan.variables.filter(
    (one) => one.state === 'missing' || one.name in answers.variables,
  );
  return (
    <>
      {open.map((one) => (
        <Field label={one.name} hint={plain(one.purpose)} key={one.name}>
          <input
            value={answers.variables[one.name] ?? ''}
            autocomplete="off"
            onInput={(event) =>
              setAnswers({
                ...answers,
                variables: { ...answers.variables, [one.name]: event.currentTarget.value },
              })
            }
          />
        </Field>
      ))}
      <Allowance
        asks={plan.asks}
        allowed={answers.allow}
        change={(allow) => setAnswers({ ...answers, allow })}
      />
      {plan.notes.map((note, at) => (
        <p class="dim" key={note}>
          {said(note, plan.notes_said?.[at]?.said)}
        </p>
      ))}
    </>
  );
}

/** What is asked for beyond the policy, and one tick that allows all of it. */
export function Allowance({
  asks,
  allowed,
  change,
}: {
  asks: Asked[];
  allowed: string[];
  change: (allow: string[]) => void;
}) {
  const t = containers();
  const admin = useMay('admin');
  if (asks.length === 0) return null;
  const wanted = asks.map((one) => one.exception);
  return (
    <fieldset>
      <legend>{t.asks}</legend>
      <ul>
        {asks.map((one) => (
          <li key={one.exception}>
            {plain(one.allows)} <code class="wrap">{plain(one.exception)}</code>
          </li>
        ))}
      </ul>
      {admin ? (
        <label class="tick">
          <input
            type="checkbox"
            checked={wanted.every((one) => allowed.includes(one))}
            onChange={(event) => change(event.currentTarget.checked ? wanted : [])}
          />
          {t.allowAll}
        </label>
      ) : (
        <p class="dim">{t.askAdmin}</p>
      )}
    </fieldset>
  );
}
