/** Shows one mark per sentence and task of a guide. Marks that have been reached are filled. */
import type { TourPlayer } from '#app/play/stepping/mode.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './Steps.module.css';
import { guideStrings } from './strings/en.ts';

export function Steps({ player, step }: { readonly player: Pick<TourPlayer, 'guide'>; readonly step: number }) {
  const strings = useStrings(guideStrings);
  const { stops, tasks } = player.guide;
  const count = stops.length + tasks.length;
  return (
    <span className={styles.steps} role="img" aria-label={strings.step(Math.max(1, step), count)}>
      {Array.from({ length: count }, (_, i) => (
        <i key={i} data-done={i < step} data-task={i >= stops.length} />
      ))}
    </span>
  );
}
