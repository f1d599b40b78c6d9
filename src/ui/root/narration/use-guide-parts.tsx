/** The caption, the question and the task that a guide or a lesson adds to the round on screen. */
import { useStore } from 'zustand';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import type { GuideDisplay } from '#app/learn/guide/guide-state.ts';
import { joinSentences, withFullStop, withoutFullStop } from '#base/prose.ts';
import type { Round } from '#model/story/story.ts';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { useAnswerBySelection } from '#ui/run/guide/use-answer-by-selection.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useRound } from '#ui/run/use-round.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { QuestionOptions, QuestionText, SkipQuestion } from './Question.tsx';
import styles from './narration.module.css';
import { Say, type GuideParts } from './RoundNarration.tsx';
import { Sentence } from './Sentence.tsx';
import { narrationStrings } from './strings/en.ts';
import { Task, useStageHint } from './Task.tsx';

interface Wording {
  /** Shown before the first stop, unless the guide has an opening text. */
  readonly opening: string;
  /** What to say once the run has shown which option is right. */
  readonly verdict: (right: number) => string;
  /** The task has a single button, which performs all its actions. */
  readonly isWholeTask?: boolean;
}

/** Between two captions, a round tells only its event. This is empty if the round can be shown as it is. */
function withoutVerdict(round: Round | undefined): string {
  return round?.verdict === undefined ? '' : round.text.slice(0, -round.verdict.length).trim();
}

/** The guide's sentence, or '' if the round's own is shown. `shown` is null between two captions. */
function useSentence(shown: GuideDisplay | null, opening: string, isToldByRounds: boolean): string {
  const { restarted } = useStrings(narrationStrings);
  const { current } = useRound();
  if (shown === null) return isToldByRounds ? '' : withoutVerdict(current?.round);
  if (shown.say !== '') return shown.say;
  if (shown.step === 0) return opening;
  return shown.phase === 'going' && current === null ? restarted : '';
}

/** The second line: whether the answer was right, and then the caption's hint or how to do its task. */
function useHint(player: GuidePlayer, shown: GuideDisplay | null, { verdict }: Wording): string {
  const { forTouch } = useStrings(guideStrings);
  const isTouch = useMedia('(pointer: coarse)');
  const stageHint = useStageHint(player);
  if (shown === null) return '';
  const more = (shown.phase === 'task' && stageHint) || shown.hint;
  const result = shown.right === null ? '' : verdict(shown.right);
  const hint = result && more ? joinSentences([withFullStop(withoutFullStop(result)), more]) : result || more;
  return isTouch ? forTouch(hint) : hint;
}

/** The name that replaces the round's, if any. */
function useName(shown: GuideDisplay | null, isAsking: boolean): string | undefined {
  const strings = useStrings(narrationStrings);
  if (isAsking) return strings.question;
  if (shown?.phase === 'task') return strings.task;
  return shown?.step === 0 ? strings.start : undefined;
}

/** The number of the stop or task, if there are several. Between two stops, it is that of the next one. */
function usePlaces({ guide: { stops, tasks }, store }: GuidePlayer, shown: GuideDisplay | null): readonly string[] {
  const strings = useStrings(narrationStrings);
  const reached = useStore(store, (state) => state.step);
  const step = shown?.step ?? (reached < stops.length ? reached + 1 : reached);
  if (step > stops.length) return tasks.length > 1 ? [strings.taskNumber(step - stops.length, tasks.length)] : [];
  return step > 0 && stops.length > 1 ? [strings.chapter(step, stops.length)] : [];
}

/** `text` is what the guide says at present. */
export function useGuideParts(player: GuidePlayer, wording: Wording): GuideParts & { readonly text: string } {
  const strings = useStrings(narrationStrings);
  const state = useStore(player.store);
  const shown = player.captionAt(useControl((now) => now.toldEvent));
  const { phase, answer } = state;
  const question = player.isAsking() ? state.question : null;
  useAnswerBySelection(player);
  const isOff = phase === 'elsewhere' || phase === 'ended';
  const isToldByRounds = isOff || player.hasStrayed || (player.guide.isGenerated === true && shown === null);
  const isOpening = shown?.step === 0;
  const isTask = shown?.phase === 'task';
  const hidesOutcome = question !== null || !isToldByRounds;
  const say = useSentence(shown, wording.opening, isToldByRounds);
  const hint = useHint(player, shown, wording);
  const name = useName(shown, question !== null);
  const places = usePlaces(player, shown);
  return {
    text: `${say} ${question?.ask ?? ''}`,
    frame: { 'data-asking': question !== null, 'data-task': phase === 'task' || undefined },
    name,
    places: isOff ? [] : places,
    // A glossary definition could give away the answer.
    caption: say !== '' && (
      <Say text={say}>{question === null ? <GlossaryText text={say} Plain={Sentence} /> : null}</Say>
    ),
    hint: (hint !== '' || question !== null) && (
      <>
        {hint !== '' && (
          <p data-line="hint" data-result={isOpening || undefined}>
            {question === null ? <GlossaryText text={hint} beside={say} /> : hint}
          </p>
        )}
        {question !== null && <QuestionText {...question} />}
      </>
    ),
    hidesFailure: hidesOutcome,
    hidesOutlook: hidesOutcome,
    tools:
      answer === null
        ? question !== null && <SkipQuestion />
        : state.question !== null && (
            <span className={styles.answer}>{strings.yourAnswer(state.question.options[answer]!)}</span>
          ),
    choices: question !== null && <QuestionOptions {...question} chosen={answer} />,
    task: phase === 'task' && <Task player={player} repeatsTask={!isTask} isWhole={wording.isWholeTask === true} />,
  };
}
