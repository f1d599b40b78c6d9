/** Runs the ring's scenario again, to the same round or to the conclusion, with another number of copies. */
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { CopiesOption } from '#model/panels/server-ring.ts';
import { rerun } from '#ui/run/panels/rules/rerun.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useRound } from '#ui/run/use-round.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './rows.module.css';
import { ringStrings } from './strings/en.ts';

/** How far beyond the time on screen the round with the same number is looked for. */
const EVENTS_AHEAD = 600;

/** The conclusion is round `Infinity`, because the new run may have more rounds before it. */
async function showRoundNumber(lab: Lab, number: number): Promise<void> {
  const { branch, language } = lab.store.getState();
  const round = (await readingOf(branch, language)).slice(branch, 0, number, EVENTS_AHEAD).at(-1);
  if (round !== undefined) await controllerOf(lab).showRound(round.to);
  if (number === Infinity) await controllerOf(lab).next();
}

export function CopiesSwitch({ options }: { readonly options: readonly CopiesOption[] }) {
  const lab = useLab();
  const strings = useStrings(ringStrings);
  const { current, ending } = useRound();
  const goesOn = useControl((controller) => controller.hasActionFrom());
  const round = ending === null || goesOn ? (current?.number ?? 0) : Infinity;
  // The captions of a guide or a lesson hold only for its own settings.
  if (useControl(({ activity: { kind }, isFreePlay }) => (kind === 'guide' ? !isFreePlay : kind !== 'free')))
    return null;
  const choose = (chosen: CopiesOption['config']) =>
    rerun(
      lab,
      ({ config }) => ({ config: { ...config, ...chosen } }),
      () => showRoundNumber(lab, round),
    );
  return (
    <div className={styles.switch} role="group" aria-label={strings.copies}>
      <span aria-hidden>{strings.copies}</span>
      {options.map(({ count, isChosen, config, text }) => (
        <button
          key={count}
          type="button"
          className={controls.plain}
          aria-pressed={isChosen}
          title={isChosen ? undefined : text}
          onClick={() => void (isChosen || choose(config))}
        >
          {count}
        </button>
      ))}
    </div>
  );
}
