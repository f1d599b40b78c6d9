/** The line at the foot of the stage that names the network's lasting faults, and opens the Network drawer. */
import { Network } from 'lucide-react';
import { labelFault } from '#app/narration/network/fault-names.ts';
import type { NetworkFault } from '#app/run/network-faults.ts';
import { useOpenQuestion } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './stage.module.css';
import { stageStrings } from './strings/en.ts';

/** A narrower stage has room to name only one fault. */
const TWO_NAMES_WIDTH = 520;

export function FaultNotice({ faults, width }: { readonly faults: readonly NetworkFault[]; readonly width: number }) {
  const lab = useLab();
  const { moreFaults } = useStrings(stageStrings);
  const language = useLabState((state) => state.language);
  const isAsking = useOpenQuestion();
  const names = faults.map((fault) => labelFault(fault, language));
  const shown = names.slice(0, width < TWO_NAMES_WIDTH ? 1 : 2);
  const open = (): void => {
    if (faults[0]!.kind === 'hold') lab.screen.drawers.setState({ tab: 'network', item: null });
    else lab.openDialog({ type: 'network' });
  };
  return (
    <button
      type="button"
      className={styles.notice}
      title={names.join('\n')}
      aria-disabled={isAsking}
      data-part="network-faults"
      onClick={isAsking ? undefined : open}
    >
      <Network size="1.1em" aria-hidden />
      <span>{shown.join(' · ')}</span> {names.length > shown.length && moreFaults(names.length - shown.length)}
    </button>
  );
}
