/** One remark of the list. A reader sees only those that have no moment. */
import { Trash2 } from 'lucide-react';
import { runOnScreen, type HandoutEntry, type Place, type Remark } from '#app/play/handout.ts';
import { confirmRemark, moveRemarkHere, removeRemark } from '#app/play/remarks/author.ts';
import { remarkOnScreen } from '#app/play/remarks/on-screen.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './list.module.css';

/** Applies one of the author's changes. */
export type Edit = (change: () => void, isRemoval?: boolean) => void;

interface Props {
  readonly run: HandoutEntry;
  readonly remark: Remark;
  /** Null while the run is loading. */
  readonly labelOf: ((place: Place) => string) | null;
  readonly edit: Edit | undefined;
  /** Goes to the place, and puts the caret in its field. */
  readonly write: (place: Place) => Promise<void>;
}

export function RemarkRow({ run, remark, labelOf, edit, write }: Props) {
  const lab = useLab();
  const { list, moments, check, byAuthor } = useStrings(remarkStrings);
  const canMoveHere = useControl(() => runOnScreen(lab) === run && remarkOnScreen(lab) === '');
  const { place, text } = remark;
  const needsRepair = place === null || remark.needsCheck === true;
  const quotation = (
    <q dir="auto" data-whole={needsRepair}>
      {text}
    </q>
  );
  const unplaced = place === null && (
    <p className={styles.remark}>
      <small>{edit === undefined ? byAuthor : moments.none}</small> {quotation}
    </p>
  );
  if (edit === undefined) return unplaced;
  return (
    <div className={styles.row}>
      {unplaced || (
        <button type="button" className={styles.remark} onClick={() => place && void write(place)}>
          <small>{place && labelOf?.(place)}</small> {quotation}
        </button>
      )}
      <IconButton label={list.remove(text)} onClick={() => edit(() => removeRemark(lab, run, remark), true)}>
        <Trash2 size={14} aria-hidden />
      </IconButton>
      {needsRepair && (
        <p className={styles.check}>
          <span>{place === null ? check.unplaced : check.moved}</span>
          {place && (
            <button type="button" className={controls.link} onClick={() => void write(place)}>
              {check.edit}
            </button>
          )}
          {place && (
            <button type="button" className={controls.link} onClick={() => edit(() => confirmRemark(lab, run, remark))}>
              {check.confirm}
            </button>
          )}
          {place === null && canMoveHere && (
            <button type="button" className={controls.link} onClick={() => edit(() => moveRemarkHere(lab, remark))}>
              {check.moveHere}
            </button>
          )}
        </p>
      )}
    </div>
  );
}
