/** The summary of the run on screen, and of its cluster. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { writeRuleOf } from '#model/write-rule.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { FailuresTab } from './FailuresTab.tsx';
import { RunTab } from './RunTab.tsx';
import { summaryViewStrings } from './strings/en.ts';
import styles from './summary.module.css';

export function Summary() {
  const { title } = useStrings(summaryViewStrings);
  const isAsked = useStore(useLab().screen.drawers, ({ summary }) => summary === 'failures');
  const hasRule = useLabState(({ branch }) => writeRuleOf(branch.plugin, branch.scenario) !== null);
  const showsFailures = isAsked && hasRule;
  const main = useRef<HTMLElement>(null);
  const shown = useRef(showsFailures);
  useEffect(() => {
    // Each tab has its own toolbar, so the button that chose it has just been replaced.
    const tab =
      shown.current === showsFailures ? null : main.current!.querySelector<HTMLElement>('[aria-pressed=true]');
    shown.current = showsFailures;
    (tab ?? main.current!).focus({ preventScroll: true });
  }, [showsFailures]);
  return (
    <main ref={main} className={styles.summary} tabIndex={-1} aria-label={title}>
      <div className={styles.content}>{showsFailures ? <FailuresTab /> : <RunTab />}</div>
    </main>
  );
}
