/** What can be pressed in each part of an exercise. */
import { CHALLENGES } from '#app/exercises/challenges.ts';
import type { ExercisePlayer, ExerciseState } from '#app/exercises/exercise-player.ts';
import { openExercise } from '#app/exercises/open.ts';
import type { Lab } from '#app/lab.ts';
import { exhibits } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useLab, useLabState, useWords } from '#ui/use-lab.ts';
import type { ExercisePageWords } from './strings/types.ts';
import { exercisePageWords } from './strings/strings.ts';

type Words = ExercisePageWords['bar'];

/** Buttons with the same key are one element, which keeps the focus. */
type Button = readonly [key: string, text: string, press: () => unknown];

export function ExerciseButtons({ player, state }: { readonly player: ExercisePlayer; readonly state: ExerciseState }) {
  const lab = useLab();
  const words = useWords(exercisePageWords).bar;
  const isPlaying = useLabState(({ status }) => status === 'playing');
  const presenting = useLabState((screen) => screen.presenting);
  const { options, goal } = player.exercise;
  const goOn = (text: string): Button => [state.part, text, () => player.goOn()];
  const buttons = {
    question: [
      ...options.map(({ say }, index): Button => [String(index), say, () => player.answer(index)]),
      ...(presenting ? [goOn(words.showResult)] : []),
    ],
    watching: [goOn(words.showResult)],
    result: [goal === '' ? share(lab, words.handIn) : goOn(words.toTask)],
    task:
      state.reached === null
        ? whileTrying(lab, player, words, goOn(isPlaying ? words.stop : words.run))
        : whenSolved(lab, player, words),
  }[state.part];
  const primary = state.part === 'question' ? options.length : buttons.length - 1;
  return buttons.map(([key, text, press], index) => (
    <button
      key={key}
      type="button"
      className={index === primary ? controls.primary : controls.button}
      onClick={() => void press()}
    >
      {text}
    </button>
  ));
}

function whileTrying(lab: Lab, player: ExercisePlayer, words: Words, run: Button): readonly Button[] {
  const { hint, challenge } = player.exercise;
  const { help, changed, obstacle } = player.state.getState();
  const startOver: Button = ['again', words.startOver, () => player.back()];
  if ((changed ?? obstacle) !== null) return [startOver];
  const buttons: Button[] = [];
  if (help === 'none' && hint !== '') buttons.push(['help', words.hint, () => player.showHow()]);
  if (help === 'hint' && challenge !== null) buttons.push(['help', words.solution, () => player.showHow()]);
  if (help === 'solution' && challenge?.solution === null)
    buttons.push(['help', words.explore, () => player.explore()]);
  if (challenge === null) buttons.push(share(lab, words.handIn));
  return [...buttons, startOver, run];
}

function whenSolved(lab: Lab, player: ExercisePlayer, words: Words): readonly Button[] {
  const { challenge } = player.exercise;
  const next = challenge === null || lab.store.getState().embedded ? undefined : CHALLENGES[challenge.number];
  const buttons: Button[] = [
    ['again', words.startOver, () => player.back()],
    share(lab, challenge === null ? words.handIn : words.link),
  ];
  if (next !== undefined)
    buttons.push(['next', words.next, () => openExercise(lab, exhibits(), `#challenge=${next.id}`)]);
  return buttons;
}

function share(lab: Lab, text: string): Button {
  return ['share', text, () => lab.openDialog({ type: 'share' })];
}
