/** Offers the current code for an old run that fails, and says so if a bug in the lab is to blame. */
import { useEffect, useState } from 'react';
import { failuresOf } from '#app/play/diagnosis/failures.ts';
import { findPassingRerun, type PassingRerun } from '#app/play/diagnosis/lab-bug.ts';
import { diagnosisStrings } from '#app/play/diagnosis/strings/en.ts';
import { cutAfter } from '#app/run/branch.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Note } from './Note.tsx';
import styles from './Notices.module.css';

export function LabBugNote() {
  const lab = useLab();
  const strings = useStrings(diagnosisStrings).labBug;
  const { moments, failures } = useLabState(({ branch }) => {
    const { violated, excused, operations } = failuresOf(branch);
    // Under traffic, further failed requests must not start the search again and again.
    return { moments: branch.moments, failures: [...violated, ...excused, ...operations.slice(0, 1)].join() };
  });
  const [found, setFound] = useState<{ readonly moments: unknown; readonly passing: PassingRerun | null } | null>(null);
  useEffect(() => {
    if (failures === '') return undefined;
    let isCurrent = true;
    // The copy does not grow while it is examined.
    const branch = cutAfter(lab.store.getState().branch, moments.length - 1);
    void findPassingRerun(branch).then((passing) => isCurrent && setFound({ moments, passing }));
    return () => void (isCurrent = false);
  }, [lab, moments, failures]);
  if (found?.moments !== moments || found.passing === null) return null;
  const { bug, corrected: trace } = found.passing;
  const rerun = (): void => {
    const { plugin, about } = lab.store.getState();
    void lab.openShared(plugin, { trace, position: trace.length, checksum: null, about }, null, true);
  };
  return (
    <Note isWarning={bug !== null} dismiss={() => setFound(null)}>
      <details className={styles.text}>
        <summary>{bug === null ? strings.older : strings.summary}</summary>
        {bug === null ? strings.mayBeLuck : strings.evidence(bug)}
      </details>
      <button type="button" className={controls.button} onClick={rerun}>
        {strings.rerun}
      </button>
    </Note>
  );
}
