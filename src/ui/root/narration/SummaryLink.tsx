import { Table } from 'lucide-react';
import { useMemo } from 'react';
import { canSummarise } from '#app/play/stepping/capabilities.ts';
import { CATEGORY } from '#model/choice.ts';
import { commandStrings } from '#ui/root/commands/strings/en.ts';
import { useNow } from '#ui/run/now.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './narration.module.css';

/** A conclusion at event `seq` offers the summary once a fault has happened. A guide has its own next step. */
export function SummaryLink({ seq }: { readonly seq: number }) {
  const lab = useLab();
  const { summary } = useStrings(commandStrings);
  const { moments } = useNow().branch;
  const isOffered = useControl(({ can, guide }) => canSummarise(can) && guide === null);
  const hasFault = useMemo(
    () => moments.slice(1, seq + 1).some(({ choice, refused }) => CATEGORY[choice!.type] === 'fault' && !refused),
    [moments, seq],
  );
  if (!isOffered || !hasFault) return null;
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.link} ${styles.end} ${styles.summary}`}
      aria-label={summary}
      onClick={() => lab.screen.drawers.setState({ summary: 'run' })}
    >
      <Table size={14} aria-hidden />
      <span>{summary}</span>
    </button>
  );
}
