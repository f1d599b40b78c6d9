/** The way to the search; shows that one goes on, wherever one looks meanwhile. */
import { Radar } from 'lucide-react';
import { useStore } from 'zustand';
import { exploration } from '#app/explore/explore.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { commandOf } from '#ui/root/commands/commands.ts';
import { shownKey } from '#ui/shared/command.ts';
import styles from './TopBar.module.css';
import { shellStrings } from '#ui/root/strings/strings.ts';

export function ExploreButton() {
  const lab = useLab();
  const strings = useStrings(shellStrings);
  const command = commandOf('search');
  const label = useStrings(command.label);
  const searches = useStore(exploration.store, ({ job }) => job?.status === 'running');
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.search}`}
      data-on={searches || undefined}
      onClick={() => command.run(lab)}
      aria-label={searches ? strings.searches : label}
      title={`${searches ? strings.searches : label} (${shownKey(strings, command.keys![0]!)})`}
    >
      <Radar size={16} aria-hidden />
      <span className={styles.long}>{strings.search}</span>
    </button>
  );
}
