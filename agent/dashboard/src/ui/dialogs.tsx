/** What is laid over the page: a question before something is lost, and what was just done. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { common } from '../common.lang';
import { useNotices } from './notices';

interface Question {
  title: string;
  loses: string;
  action: string;
  answer: (yes: boolean) => void;
}

let show: (question: Question) => void = () => {};

/** Asks once, saying what will be lost; true if the person goes on. */
export function ask(title: string, loses: string, action: string): Promise<boolean> {
  return new Promise((answer) => show({ title, loses, action, answer }));
}

export function Dialogs() {
  const [question, setQuestion] = useState<Question>();
  const { done } = useNotices();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    show = setQuestion;
  }, []);
  useEffect(() => {
    if (question) dialog.current?.showModal();
  }, [question]);

  const answer = (yes: boolean) => {
    dialog.current?.close();
    question?.answer(yes);
    setQuestion(undefined);
  };
  return (
    <>
      <dialog
        ref={dialog}
        class="dialog"
        aria-labelledby="question"
        onCancel={(event) => {
          event.preventDefault();
          answer(false);
        }}
      >
        {question && (
          <>
            <h2 id="question">{question.title}</h2>
            <p>{question.loses}</p>
            <div class="row end">
              <button type="button" class="button" onClick={() => answer(false)}>
                {common().cancel}
              </button>
              <button type="button" class="button danger" onClick={() => answer(true)}>
                {question.action}
              </button>
            </div>
          </>
        )}
      </dialog>
      <div class="done" role="status" aria-live="polite">
        {done && <p>{done}</p>}
      </div>
    </>
  );
}
