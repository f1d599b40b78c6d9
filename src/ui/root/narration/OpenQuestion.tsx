/** The question of the suggested experiment in progress. It is derived from the run, so it survives a reload. */
import { useEffect, useState } from 'react';
import { conclusionsOf } from '#app/narration/rounds/stops.ts';
import type { Scripted } from '#model/trace.ts';
import { useController } from '#ui/run/use-controller.ts';
import { useReading } from '#ui/run/use-round.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import styles from './narration.module.css';

export function OpenQuestion() {
  const controller = useController();
  const reading = useReading();
  const action = useLabState(({ branch, cursor }) => branch.script.findLast(([at]) => at < cursor));
  const [open, setOpen] = useState<{ readonly action: Scripted; readonly question: string | undefined }>();
  useEffect(() => {
    if (action === undefined || reading?.voice.roundTable?.concluder === undefined) return;
    let isCurrent = true;
    void Promise.all([import('./Conclusion.tsx'), conclusionsOf(reading)]).then(
      async ([{ findOpenQuestion }, conclusions]) => {
        const { script } = controller.lab.store.getState().branch;
        if (!isCurrent || !script.includes(action)) return;
        const question = await findOpenQuestion(controller, conclusions);
        if (isCurrent) setOpen({ action, question });
      },
      // The conclusion needs the same code, and reports a failed download.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [controller, reading, action]);
  if (open?.question === undefined || open.action !== action) return null;
  return (
    <div className={styles.asked} data-line="asked">
      {open.question}
    </div>
  );
}
