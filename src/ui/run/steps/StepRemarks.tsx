/** The remarks that follow a step, each with a button that goes to it. */
import { handoutOf } from '#app/play/handout.ts';
import type { Row } from '#app/play/steps/rows.ts';
import { goToRun } from '#app/play/remarks/reader.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { stepBefore, visibleRemarks } from '#app/play/remarks/under-steps.ts';
import { useControl } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './steps.module.css';

/** An `index` of -1 shows the remarks before the first step. */
export function StepRemarks({ rows, index }: { readonly rows: readonly Row[]; readonly index: number }) {
  const lab = useLab();
  const strings = useStrings(remarkStrings);
  const remarks = useControl(() => visibleRemarks(lab));
  if (remarks.length === 0) return null;
  const steps = rows.map(({ step }) => step);
  return remarks
    .filter(({ place }) => stepBefore(steps, place!) === index)
    .map(({ text, place }, key) => (
      <button
        key={key}
        type="button"
        className={styles.remark}
        onClick={() => void goToRun(lab, handoutOf(lab).getState()!.index, place)}
      >
        <span className={controls.hidden}>{strings.byAuthor}</span> <q dir="auto">{text}</q>
      </button>
    ));
}
