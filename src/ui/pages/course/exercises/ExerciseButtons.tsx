/** The buttons for each stage of an exercise. */
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import type { ExercisePlayer, ExerciseState } from '#app/learn/exercises/exercise-player.ts';
import { openExercise } from '#app/learn/exercises/open.ts';
import type { Lab } from '#app/lab.ts';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { exercisePageStrings, type ExercisePageStrings } from './strings/en.ts';

type Strings = ExercisePageStrings['bar'];

/** Buttons with the same key share an element, so it keeps the focus. */
type Button = readonly [key: string, text: string, press: () => unknown];

export function ExerciseButtons({ player, state }: { readonly player: ExercisePlayer; readonly state: ExerciseState }) {
  const lab = useLab();
  const strings = useStrings(exercisePageStrings).bar;
  const isPlaying = useLabState(({ status }) => status === 'playing');
  const presenting = useLabState((screen) => screen.presenting);
  const { options, goal } = player.exercise;
  const goOn = (text: string): Button => [state.part, text, () => player.goOn()];
  const buttons = {
    question: [
      ...options.map(({ say }, index): Button => [String(index), say, () => player.answer(index)]),
      ...(presenting ? [goOn(strings.showResult)] : []),
    ],
    watching: [goOn(strings.showResult)],
    result: [goal === '' ? share(lab, strings.handIn) : goOn(strings.toTask)],
    task:
      state.reached === null
        ? whileTrying(lab, player, strings, goOn(isPlaying ? strings.stop : strings.run))
        : whenSolved(lab, player, strings),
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

function whileTrying(lab: Lab, player: ExercisePlayer, strings: Strings, run: Button): readonly Button[] {
  const { hint, challenge } = player.exercise;
  const { help, changed, obstacle } = player.state.getState();
  const startOver: Button = ['again', strings.startOver, () => player.back()];
  if ((changed ?? obstacle) !== null) return [startOver];
  const buttons: Button[] = [];
  if (help === 'none' && hint !== '') buttons.push(['help', strings.hint, () => player.showHow()]);
  if (help === 'hint' && challenge !== null) buttons.push(['help', strings.solution, () => player.showHow()]);
  if (help === 'solution' && challenge?.solution === null && !isSavedPage)
    buttons.push(['help', strings.explore, () => player.explore()]);
  if (challenge === null) buttons.push(share(lab, strings.handIn));
  return [...buttons, startOver, run];
}

function whenSolved(lab: Lab, player: ExercisePlayer, strings: Strings): readonly Button[] {
  const { challenge } = player.exercise;
  const next = challenge === null || lab.store.getState().embedded ? undefined : CHALLENGES[challenge.number];
  const buttons: Button[] = [
    ['again', strings.startOver, () => player.back()],
    share(lab, challenge === null ? strings.handIn : strings.link),
  ];
  if (next !== undefined)
    buttons.push(['next', strings.next, () => openExercise(lab, plugins(), `#challenge=${next.id}`)]);
  return buttons;
}

function share(lab: Lab, text: string): Button {
  return ['share', text, () => lab.openDialog({ type: 'share' })];
}
