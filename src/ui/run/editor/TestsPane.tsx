/** The Tests tab. Results appear as they come, and a failure opens its run. */
import {
  ArrowRight,
  Circle,
  CircleCheck,
  CircleX,
  FlaskConical,
  LoaderCircle,
  Square,
  TriangleAlert,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Editor, TestRun } from '#app/own/editor/editor.ts';
import { editorStrings } from '#app/own/editor/strings/en.ts';
import { describePass, openFailure, runTests, stopTests, suiteOf } from '#app/own/editor/tests.ts';
import { warningText } from '#app/plugins/test-failure.ts';
import { spaceAfter } from '#base/prose.ts';
import { lineIn } from '#model/own-name.ts';
import { showLine } from '#ui/run/LineLink.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './editor.module.css';

interface Props {
  readonly editor: Editor;
}

const ICONS = { passed: CircleCheck, warned: TriangleAlert, failed: CircleX, running: LoaderCircle, waiting: Circle };

const failuresIn = ({ results }: TestRun): number => results.filter(({ failure }) => failure !== null).length;

export function TestsPane({ editor, onward }: Props & { readonly onward: ReactNode }) {
  const { tests: strings } = useStrings(editorStrings);
  const tests = useStore(editor.store, (state) => state.tests);
  const suite = useStore(editor.store, suiteOf);
  const isOutdated = useStore(editor.store, ({ document }) => tests !== null && tests.source !== document.text);
  const isRunning = tests?.status === 'running';
  return (
    <>
      <div className={styles.tools}>
        <span className={styles.suite}>{suite?.title ?? strings.own}</span>
        <button
          type="button"
          className={`${isRunning ? controls.button : controls.primary} ${styles.action}`}
          onClick={() => (isRunning ? stopTests(editor) : void runTests(editor))}
        >
          {isRunning ? <Square size={12} aria-hidden /> : <FlaskConical size={14} aria-hidden />}
          {isRunning ? strings.stop : strings.run}
        </button>
      </div>
      <div
        className={`${styles.scroller} ${styles.tests}`}
        tabIndex={0}
        role="group"
        aria-label={suite?.title ?? strings.own}
      >
        <div role="status">
          {tests !== null && <Summary tests={tests} />}
          {isOutdated && <p className={styles.note}>{strings.outdated}</p>}
        </div>
        {tests !== null && <Coverage tests={tests} />}
        {tests?.status === 'done' && failuresIn(tests) === 0 && onward}
        {tests === null ? (
          <p className={styles.note}>{suite === null ? strings.intro : strings.suiteIntro}</p>
        ) : (
          <ol className={styles.results}>
            {Array.from({ length: Math.max(tests.titles.length, tests.results.length) }, (_, index) => (
              <Result key={index} editor={editor} tests={tests} index={index} />
            ))}
          </ol>
        )}
      </div>
    </>
  );
}

function Summary({ tests }: { readonly tests: TestRun }) {
  const { tests: strings } = useStrings(editorStrings);
  const { status, titles, results } = tests;
  const failed = failuresIn(tests);
  const isComplete = status === 'done' && results.length >= titles.length;
  const texts = {
    running: titles.length === 0 ? strings.starting : strings.progress(results.length, titles.length),
    stopped: strings.stopped(results.length, failed),
    done: failed === 0 ? strings.passed(results.length) : strings.failed(failed, results.length),
  };
  return (
    <p className={styles.summary} data-state={failed > 0 ? 'failed' : isComplete ? 'passed' : 'waiting'}>
      {texts[status === 'done' && !isComplete ? 'stopped' : status]}
    </p>
  );
}

function Coverage({ tests }: { readonly tests: TestRun }) {
  const language = useLabState((state) => state.language);
  const sentences = describePass(tests, language);
  if (sentences.length === 0) return null;
  return <p className={styles.note}>{sentences.map((text) => text + spaceAfter(text))}</p>;
}

type ResultProps = Props & { readonly tests: TestRun; readonly index: number };

function Result({ editor, tests, index }: ResultProps) {
  const { tests: strings } = useStrings(editorStrings);
  const [result, message] = [tests.results[index], tests.messages[index] ?? null];
  const title = result?.title ?? tests.titles[index];
  const isNext = tests.status === 'running' && index === tests.results.length;
  const warning = useLabState(({ language }) => (result === undefined ? null : warningText(result, language)));
  const verdict = message !== null ? 'failed' : warning === null ? 'passed' : 'warned';
  const state = result === undefined ? (isNext ? 'running' : 'waiting') : verdict;
  const Icon = ICONS[state];
  return (
    <li data-state={state}>
      <Icon
        size={16}
        className={state === 'running' ? styles.spinner : undefined}
        role="img"
        aria-hidden={false}
        aria-label={strings.states[state]}
      />
      <div>
        <span className={styles.title}>{title}</span>
        {isNext && tests.runs > 0 && <span className={styles.runs}>{strings.runs(tests.runs)}</span>}
        {message !== null && <p>{message}</p>}
        {warning !== null && <p>{warning}</p>}
        {message !== null && result!.hint !== null && (
          <p className={controls.soft}>
            <b>{strings.hint}</b>
            {spaceAfter(strings.hint)}
            {result!.hint}
          </p>
        )}
        {result !== undefined && <FailureLinks editor={editor} tests={tests} index={index} />}
      </div>
    </li>
  );
}

/** Links to a failed test's run, and to the line that threw. */
function FailureLinks({ editor, tests, index }: ResultProps) {
  const { tests: strings, problem } = useStrings(editorStrings);
  const { title, failure } = tests.results[index]!;
  const { trace = null, params, diagnosis } = failure ?? {};
  const event = diagnosis?.deviation?.event;
  // The message may be translated, but the exception itself names its line in English.
  const error = params?.['error'];
  const line = lineIn(typeof error === 'string' ? error : (tests.messages[index] ?? ''));
  const open = (at?: number): void => {
    openFailure(editor, tests.source, trace!, title, at).catch((error: unknown) => editor.fail(tests.source, error));
  };
  if (trace === null && line === null) return null;
  return (
    <div className={styles.links}>
      {trace !== null && (
        <button type="button" className={`${controls.link} ${styles.open}`} onClick={() => open(event)}>
          {event === undefined ? strings.open : strings.openStep(event)}
          <span className={controls.hidden}>: {title}</span>
          <ArrowRight size={14} aria-hidden />
        </button>
      )}
      {event !== undefined && event !== trace?.length && (
        <button type="button" className={controls.link} onClick={() => open()}>
          {strings.openEnd}
        </button>
      )}
      {line !== null && (
        <button type="button" className={controls.link} onClick={() => showLine(editor.lab, line)}>
          {problem.line(line)}
        </button>
      )}
    </div>
  );
}

/** The number of failures so far, beside the tab's title. */
export function TestCount({ editor }: Props) {
  const failed = useStore(editor.store, ({ tests }) => (tests === null ? 0 : failuresIn(tests)));
  return (
    failed > 0 && (
      <span className={styles.count} aria-hidden>
        {failed}
      </span>
    )
  );
}
