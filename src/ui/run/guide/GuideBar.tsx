/** The parts of a guide's caption, and the bar that shows them for the tour, above the run screen. */
import { X } from 'lucide-react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { GuideState } from '#app/guide/guide-state.ts';
import type { GuideControls } from '#app/guide/guide-status.ts';
import { joinSentences } from '#base/prose.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import { useProtocolStrings, useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Choices } from './Choices.tsx';
import styles from './GuideBar.module.css';
import { openNext } from './open-next.ts';
import { Steps } from './Steps.tsx';
import { TaskButtons, TaskHint } from './Task.tsx';
import { verdictOf } from './verdict.ts';
import { guideStrings } from './strings/en.ts';

export function GuideBar({ player }: { readonly player: GuideControls }) {
  const strings = useStrings(guideStrings);
  const state = useGuide(player);
  return (
    <section className={styles.bar} aria-label={strings.guide} data-phase={state.phase} data-tour-bar>
      <Steps player={player} step={state.step} />
      <div className={styles.text} aria-live="polite">
        <GuideSentence player={player} state={state} />
      </div>
      <div className={styles.controls}>
        <GuideActions player={player} state={state} />
        {hasNext(state) && <NextButton player={player} />}
        {/* A quick second press of Next must not hit the button that comes after it. */}
        {state.phase === 'task' && (
          <span className={`${controls.primary} ${styles.gap}`} aria-hidden>
            {strings.next}
          </span>
        )}
      </div>
      <Leave player={player} ended={state.phase === 'ended'} />
    </section>
  );
}

/** Subscribes to a guide's state while the component is mounted. */
export function useGuide(player: GuideControls): GuideState {
  const state = useStore(player.store);
  const reduced = useReducedMotion();
  useEffect(() => player.setReduced(reduced), [player, reduced]);
  useHiddenAnswers(state);
  return state;
}

function hasNext({ phase }: GuideState): boolean {
  return phase === 'going' || phase === 'standing';
}

function Leave({ player, ended }: { readonly player: GuideControls; readonly ended: boolean }) {
  const strings = useStrings(guideStrings);
  if (player.skip !== undefined && !ended)
    return (
      <button type="button" className={controls.button} onClick={() => player.end()}>
        {player.skip}
      </button>
    );
  return (
    <button
      type="button"
      className={`${controls.icon} ${styles.close}`}
      aria-label={strings.leave}
      title={strings.leave}
      onClick={() => player.end()}
    >
      <X size={16} aria-hidden />
    </button>
  );
}

/** While a question is open, shows what happened but hides all conclusions (see the end of GuideBar.module.css). */
export function useHiddenAnswers({ phase, question, answer }: GuideState): void {
  const cameBack = useLabState(({ cursor, length }) => cursor < length - 1);
  const asks = question !== null && answer === null && (phase === 'standing' || cameBack);
  useEffect(() => {
    const { documentElement: root } = document;
    root.toggleAttribute('data-question', asks);
    return () => root.removeAttribute('data-question');
  }, [asks]);
}

interface Props {
  readonly player: GuideControls;
  readonly state: GuideState;
}

/** `data-line` lets the narration use a larger font for the lines. */
export function GuideSentence({ player, state }: Props) {
  const strings = useStrings(guideStrings);
  const title = useTitle();
  const forTouch = useMedia('(pointer: coarse)') ? strings.forTouch : (text: string) => text;
  const { phase, say, hint, question, answer } = state;
  if (phase === 'ended') return <Saw lines={player.guide.end.saw} />;
  const asks = question !== null && answer === null;
  const chosen = question !== null && answer !== null ? strings.youSaid(question.options[answer]!) : '';
  const more = joinSentences(
    [verdictOf(strings, player.guide, state), asks ? question.ask : chosen, hint].filter(Boolean),
  );
  const said = say === '' ? title : forTouch(say);
  // A glossary definition could reveal the answer.
  const explained = (text: string, beside = '') => (asks ? text : <GlossaryText text={text} beside={beside} />);
  return (
    <>
      <p className={styles.say} data-line="say">
        {explained(said)}
      </p>
      {more !== '' && (
        <p className={asks ? styles.question : styles.hint} data-line={asks ? 'question' : 'hint'}>
          {explained(forTouch(more), said)}
        </p>
      )}
      {phase === 'task' && <TaskHint player={player} />}
    </>
  );
}

/** The scenario's title, which is shown until the first sentence appears. */
function useTitle(): string {
  const { scenarios } = useProtocolStrings();
  const scenarioId = useLabState((state) => state.scenarioId);
  return scenarios[scenarioId ?? '']?.title ?? '';
}

/** The recap at the end of a guide. */
function Saw({ lines }: { readonly lines: readonly string[] }) {
  const strings = useStrings(guideStrings);
  return (
    <>
      <h2 className={styles.heading} data-line="say">
        {strings.saw}
      </h2>
      <ul className={styles.saw} data-line="summary">
        {lines.map((line, index) => (
          <li key={line}>
            <GlossaryText text={line} beside={lines.slice(0, index).join(' ')} />
          </li>
        ))}
      </ul>
    </>
  );
}

/** The buttons for a question, a task or the end of a guide. */
export function GuideActions({ player, state }: Props) {
  const lab = useLab();
  const { phase, question, answer, offers, step } = state;
  const isRevisable = phase === 'standing' && step === player.guide.question?.before;
  if (phase === 'ended')
    return player.guide.end.next.map(({ text, opens }) => (
      <button key={opens} type="button" className={controls.button} onClick={() => openNext(lab, opens)}>
        {text}
      </button>
    ));
  if (phase === 'task') return <TaskButtons player={player} offers={offers} />;
  // The answer can be changed until the run continues past the question.
  const isOpen = question !== null && (answer === null || isRevisable);
  return isOpen && <Choices {...question} chosen={answer} choose={(option) => player.answer(option)} />;
}

function NextButton({ player }: Pick<Props, 'player'>) {
  const strings = useStrings(guideStrings);
  return (
    <button type="button" className={controls.primary} data-first onClick={() => player.goOn()}>
      {strings.next}
    </button>
  );
}
