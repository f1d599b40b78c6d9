/** The editor's first tab while the track's file is open: what to write in this step, and where to go next. */
import { ArrowRight, Check, CircleCheck } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { progressOf } from '#app/learn/course/progress.ts';
import { editorOf } from '#app/own/editor/editor.ts';
import { assignTests, findViolations, firstTodo, takeStartingCode } from '#app/learn/track/open.ts';
import { stepStrings } from '#app/learn/track/strings/en.ts';
import { hasPassed, latestStep, numberOf, RAFT_PAPER } from '#app/learn/track/track.ts';
import { TRACK_STEPS, type TrackStep } from '#model/track.ts';
import { showLine } from '#ui/run/LineLink.tsx';
import content from '#ui/shared/page/content.module.css';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { trackStrings } from './strings/en.ts';
import styles from './track.module.css';

interface StepProps {
  readonly step: TrackStep;
}

const HEADING_ID = 'track-step';

const useProgress = () => useStore(progressOf(useLab()).store);
const useStep = (): TrackStep => latestStep(useProgress()) ?? TRACK_STEPS[0];

export function StepPanel() {
  const lab = useLab();
  const strings = useStrings(trackStrings);
  const progress = useProgress();
  const step = useStep();
  const number = numberOf(step);
  const { title, explanation, rules, hints } = useStrings(stepStrings)[step];
  const previous = TRACK_STEPS[number - 2];
  const isAhead = previous !== undefined && !hasPassed(progress, previous) && !hasPassed(progress, step);
  useEffect(() => assignTests(lab, step, strings.suite(number)), [lab, step, number, strings]);
  return (
    <div className={styles.panel}>
      <StepPicker step={step} />
      <h3 id={HEADING_ID} tabIndex={-1}>
        {strings.heading(number, title)}
      </h3>
      <Onward />
      {isAhead && <StartingCode key={step} step={step} isNeeded />}
      {explanation.map((text) => (
        <p key={text}>{withCode(text)}</p>
      ))}
      <h4>{strings.rules}</h4>
      <ol>
        {rules.map((text) => (
          <li key={text}>{withCode(text)}</li>
        ))}
      </ol>
      <p>{strings.tryIt}</p>
      <div className={styles.actions}>
        <button type="button" className={controls.primary} onClick={() => showLine(lab, firstTodo(lab, step))}>
          {strings.toCode}
        </button>
        <a className={content.link} href={RAFT_PAPER} target="_blank" rel="noreferrer">
          {strings.paper}
        </a>
      </div>
      <details key={step}>
        <summary>{strings.hints}</summary>
        <ul>
          {hints.map((text) => (
            <li key={text}>{withCode(text)}</li>
          ))}
        </ul>
        {!isAhead && <StartingCode step={step} />}
      </details>
    </div>
  );
}

function withCode(text: string) {
  return text.split('`').map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));
}

function StepPicker({ step: current }: StepProps) {
  const lab = useLab();
  const strings = useStrings(trackStrings);
  const progress = useProgress();
  return (
    <div role="group" aria-label={strings.steps} className={styles.picker}>
      {TRACK_STEPS.map((step) => (
        <button
          key={step}
          type="button"
          className={controls.button}
          aria-current={step === current ? 'step' : undefined}
          onClick={() => progressOf(lab).openedStep(step)}
        >
          {strings.step(numberOf(step))}
          {hasPassed(progress, step) && <Check size={14} role="img" aria-label={strings.passed} />}
        </button>
      ))}
    </div>
  );
}

/** Once the step has been passed, leads to the next one, or from the last one to Find violations. */
export function Onward() {
  const lab = useLab();
  const step = useStep();
  const strings = useStrings(trackStrings);
  const steps = useStrings(stepStrings);
  const next = TRACK_STEPS[numberOf(step)];
  if (!hasPassed(useProgress(), step)) return null;
  if (next === undefined && isSavedPage) return null;
  const goOn = (): void => {
    if (next === undefined) return void findViolations(lab);
    progressOf(lab).openedStep(next);
    editorOf(lab).showTab('task');
    requestAnimationFrame(() => document.getElementById(HEADING_ID)?.focus());
  };
  return (
    <div className={styles.notice} data-passed>
      <p>
        <CircleCheck size={16} aria-hidden /> {next === undefined ? strings.finished : strings.hasPassed}
      </p>
      <button type="button" className={`${controls.primary} ${content.action}`} onClick={goOn}>
        {next === undefined ? strings.findViolations : strings.next(numberOf(next), steps[next].title)}
        <ArrowRight size={14} aria-hidden />
      </button>
    </div>
  );
}

/** Offers the solution of the previous step, or the starter code. */
function StartingCode({ step, isNeeded = false }: StepProps & { readonly isNeeded?: boolean }) {
  const lab = useLab();
  const strings = useStrings(trackStrings);
  const [isReplaced, setReplaced] = useState(false);
  const previous = numberOf(step) - 1;
  return (
    <div className={styles.notice}>
      {isNeeded && <p>{strings.notPassed(previous)}</p>}
      <button
        type="button"
        className={controls.button}
        onClick={() => void takeStartingCode(lab, step).then(setReplaced)}
      >
        {previous === 0 ? strings.useStarter : strings.useSolution(previous)}
      </button>
      <small role="status">{isReplaced ? strings.replaced : strings.keepsCopy}</small>
    </div>
  );
}
