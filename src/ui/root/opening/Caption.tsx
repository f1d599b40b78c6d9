/**
 * The caption of the introduction. It always reserves two lines, so that the layout does not shift and Next stays under
 * the pointer.
 */
import { useRef } from 'react';
import { useStore } from 'zustand';
import type { IntroPlayer } from '#app/learn/guide/intro-player.ts';
import { joinSentences } from '#base/prose.ts';
import { Steps } from '#ui/run/guide/Steps.tsx';
import { verdictOf } from '#ui/run/guide/verdict.ts';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Opening.module.css';
import { openingStrings } from './strings/en.ts';

/** "Pause" replaces "Show me", so it ignores the second click of a double click within this many real ms. */
const DOUBLE_CLICK_MS = 600;

export function Caption({ player }: { readonly player: IntroPlayer }) {
  const strings = useStrings(guideStrings);
  const state = useStore(player.store);
  const paused = useLabState(({ status }) => status !== 'playing');
  const { phase, stands, manual, step, question, answer } = state;
  const { say, hint } = useCaption(player);
  const asks = question !== null && answer === null;
  const shown = useRef(-Infinity);
  const press = (at: number): void => {
    if (phase === 'task') {
      shown.current = at;
      void player.showHow();
    } else if (at - shown.current > DOUBLE_CLICK_MS) player.toggle();
  };
  return (
    <section className={styles.caption}>
      <div className={styles.text} aria-live="polite" data-sentences tabIndex={asks ? undefined : 0}>
        <p key={say} className={styles.say}>
          {kept(say)}
        </p>
        <p className={styles.hint}>{kept(hint)}</p>
      </div>
      <div className={styles.controls}>
        <Steps player={player} step={Math.max(1, step)} />
        <button
          type="button"
          className={styles.quiet}
          data-back
          aria-label={strings.previous}
          title={strings.previous}
          disabled={player.earlier === undefined}
          onClick={() => void player.previous()}
        >
          ←
        </button>
        <button
          key={phase === 'task' ? 'show' : 'pause'} // A new key keeps Pause from inheriting the focus.
          type="button"
          className={styles.quiet}
          onClick={(event) => press(event.timeStamp)}
        >
          {phase === 'task' ? strings.showMe : manual && paused ? strings.goOn : strings.pause}
        </button>
        <button
          type="button"
          className={styles.next}
          data-next
          // The button keeps its space when hidden, so that a quick second click does not hit another button.
          data-hidden={phase === 'task' || asks}
          disabled={phase === 'task'}
          onClick={() => player.goOn()}
        >
          {strings.next}
          {stands !== null && <i key={say} style={{ animationDuration: `${stands}ms` }} />}
        </button>
      </div>
    </section>
  );
}

/** Returns the caption and its hint, which says how to answer, what the answer was or where to click. */
function useCaption(player: IntroPlayer): { readonly say: string; readonly hint: string } {
  const strings = useStrings(guideStrings);
  const { howToAnswer } = useStrings(openingStrings);
  const touch = useMedia('(pointer: coarse)');
  const state = useStore(player.store);
  const { say, hint, question, answer } = state;
  if (question !== null) {
    const how = touch ? howToAnswer.tap : howToAnswer.click;
    return {
      say: say === '' ? question.ask : joinSentences([say, question.ask]),
      hint: answer === null ? how : strings.youSaid(question.options[answer]!),
    };
  }
  const under = hint === '' ? verdictOf(strings, player.guide, state) : hint;
  return touch ? { say: strings.forTouch(say), hint: strings.forTouch(under) } : { say, hint: under };
}

/** Uses non-breaking spaces to keep "x = 1" on one line. */
function kept(text: string): string {
  return text.replaceAll(' = ', '\u00a0=\u00a0');
}

/**
 * Leaves the introduction. `to` is 'tour' for the tour, null for the full lab with the same run, or another
 * destination.
 */
export type LeaveOpening = (to: string | null) => Promise<void>;

export function OpeningEnd({ player, leave }: { readonly player: IntroPlayer; readonly leave: LeaveOpening }) {
  const strings = useStrings(guideStrings);
  const { tour } = useStrings(openingStrings);
  const { saw, next } = player.guide.end;
  return (
    <section className={styles.caption} data-end>
      <h2 className={styles.say}>{strings.saw}</h2>
      <ul className={styles.saw}>
        {saw.map((line) => (
          <li key={line} data-sentences tabIndex={0}>
            {line}
          </li>
        ))}
      </ul>
      <div className={styles.controls}>
        <button type="button" className={styles.next} data-next onClick={() => leave('tour')}>
          {tour}
        </button>
        {next.map(({ text, opens }) => (
          <button key={opens} type="button" className={styles.quiet} onClick={() => leave(opens)}>
            {text}
          </button>
        ))}
      </div>
    </section>
  );
}
