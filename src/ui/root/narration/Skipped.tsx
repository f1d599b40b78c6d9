/** Names the folded rounds before the one on screen. A click opens them. */
import { UnfoldHorizontal } from 'lucide-react';
import { foldingOf } from '#app/play/stepping/folding.ts';
import { foldBefore } from '#app/play/stepping/presses.ts';
import { useController } from '#ui/run/use-controller.ts';
import { useReading, useRound } from '#ui/run/use-round.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './narration.module.css';
import { narrationStrings } from './strings/en.ts';

export function Skipped() {
  const controller = useController();
  const strings = useStrings(narrationStrings);
  const [reading, { current }] = [useReading(), useRound()];
  const fold = reading === null || current === null ? [] : foldBefore(foldingOf(controller, reading), current.round.to);
  if (fold.length === 0) return null;
  const text = strings.folded(fold.length, [...new Set(fold.map(({ name }) => name))]);
  return (
    <button
      type="button"
      className={styles.skipped}
      title={`${text}\n${strings.unfold}`}
      onClick={() => void controller.showRound(fold[0]!.to)}
    >
      <UnfoldHorizontal size="1em" aria-hidden />
      <span>{text}</span>
    </button>
  );
}
