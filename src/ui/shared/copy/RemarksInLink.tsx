/** What the note after Copy link says about remarks. */
import { Info, TriangleAlert } from 'lucide-react';
import { handoutForAddress, remarksToCheck, runOnScreen } from '#app/play/handout.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './copy.module.css';

export function RemarksInLink() {
  const lab = useLab();
  const { link } = useStrings(remarkStrings);
  const runs = handoutForAddress(lab)?.runs;
  if (runs === undefined) return null;
  const remarks = runs.flatMap((run) => run.remarks);
  return (
    <p className={styles.warning}>
      <Info size={15} aria-hidden />
      {runOnScreen(lab) === null ? link.lacks : link.has(remarks.length, runs.length)}
    </p>
  );
}

/** Warns an author who is about to send remarks that a change has put in doubt. */
export function UncheckedRemarks() {
  const lab = useLab();
  const { link } = useStrings(remarkStrings);
  const handout = handoutForAddress(lab);
  const count = handout?.draft == null || runOnScreen(lab) === null ? 0 : remarksToCheck(handout).length;
  if (count === 0) return null;
  return (
    <p className={styles.warning}>
      <TriangleAlert size={15} aria-hidden />
      <strong>{link.unchecked(count)}</strong>
    </p>
  );
}

export function RemarksButton({ close }: { readonly close: () => void }) {
  const lab = useLab();
  const strings = useStrings(remarkStrings);
  const handout = handoutForAddress(lab);
  if (handout?.isAuthor === false) return null;
  const open = (): void => {
    close();
    lab.openDialog({ type: 'remarks' });
  };
  return (
    <button type="button" className={controls.button} onClick={open}>
      {handout === null ? strings.add : strings.band.list}
    </button>
  );
}
