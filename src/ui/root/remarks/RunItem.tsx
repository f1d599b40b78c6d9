/** One run of the list, with its remarks. */
import { ArrowUp, Copy, Trash2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { runOnScreen, type Handout, type HandoutEntry, type Place } from '#app/play/handout.ts';
import { canAddRun, duplicateRun, moveRunUp, removeRun } from '#app/play/remarks/author.ts';
import { loadLabels } from '#app/play/remarks/labels.ts';
import { goToRun } from '#app/play/remarks/reader.ts';
import { placeRemarks } from '#app/play/remarks/placing.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { addRemark } from '#ui/shared/add-remark.ts';
import styles from './list.module.css';
import { RemarkRow, type Edit } from './RemarkRow.tsx';
import { useRunName } from './use-run-name.ts';

interface Props {
  readonly handout: Handout;
  readonly index: number;
  /** A reader has none. */
  readonly edit?: Edit;
}

export function RunItem({ handout, index, edit }: Props) {
  const lab = useLab();
  const { list } = useStrings(remarkStrings);
  const run = handout.runs[index]!;
  const name = useRunName(handout, index);
  const isOnScreen = useControl(() => runOnScreen(lab) === run);
  const labelOf = useLabels(run);
  const open = (place?: Place | null): Promise<void> => {
    lab.openDialog(null);
    return goToRun(lab, index, place);
  };
  const write = async (place?: Place | null): Promise<void> => {
    lab.openDialog(null);
    if (place || !isOnScreen) await open(place);
    addRemark(lab);
  };
  return (
    <li>
      <div className={styles.head}>
        <button type="button" className={controls.link} aria-current={isOnScreen} onClick={() => void open()}>
          {name} {isOnScreen && <small>{list.onScreen}</small>}
        </button>
        {edit && index > 0 && (
          <IconButton label={list.up(name)} onClick={() => edit(() => moveRunUp(lab, index))}>
            <ArrowUp size={14} aria-hidden />
          </IconButton>
        )}
        {edit && canAddRun(lab) && (
          <IconButton label={list.duplicate(name)} onClick={() => edit(() => duplicateRun(lab, index))}>
            <Copy size={14} aria-hidden />
          </IconButton>
        )}
        {edit && handout.runs.length > 1 && (
          <IconButton label={list.remove(name)} onClick={() => edit(() => removeRun(lab, index), true)}>
            <Trash2 size={14} aria-hidden />
          </IconButton>
        )}
      </div>
      {edit && run.remarks.length === 0 && (
        <p className={styles.empty}>
          <span>{list.empty}</span>{' '}
          <button type="button" className={controls.link} onClick={() => void write()}>
            {list.write}
          </button>
        </p>
      )}
      {run.remarks.map((remark, key) => (
        <RemarkRow key={key} run={run} remark={remark} labelOf={labelOf} edit={edit} write={write} />
      ))}
    </li>
  );
}

/** Replays the run if it has not been on screen, so that its remarks get their places. */
function useLabels(run: HandoutEntry): ((place: Place) => string) | null {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const [labels, setLabels] = useState<{ readonly of: (place: Place) => string } | null>(null);
  useEffect(() => {
    placeRemarks(lab, run)
      .then(async () => setLabels({ of: await loadLabels(run, language) }))
      .catch((error: unknown) => lab.screen.fail(error));
  }, [lab, run, language]);
  return labels?.of ?? null;
}
