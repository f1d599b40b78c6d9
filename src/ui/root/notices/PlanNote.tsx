/** Names the typed plan's latest lines that had no effect, or else the first that probably does not do what its author meant. */
import { lastItems } from '#base/cut-list.ts';
import { useState } from 'react';
import { planWarningStrings } from '#app/play/plan-warnings/strings/en.ts';
import { idleLinesAt } from '#app/run/idle-lines.ts';
import { joinSentences } from '#base/prose.ts';
import type { Scenario } from '#model/trace.ts';
import { usePlanWarnings } from '#ui/run/dialogs/scenario/use-plan-warnings.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Note } from './Note.tsx';
import styles from './Notices.module.css';

const NAMED_LINES = 3;

export function PlanNote() {
  const { plugin, scenario } = useLabState(({ plugin, branch }) => ({ plugin, scenario: branch.scenario }));
  const strings = useStrings(planWarningStrings);
  const [doubt] = usePlanWarnings(plugin, scenario);
  const idle = useLabState(({ branch, cursor, original }) => {
    const lines = original.isTyped ? idleLinesAt(branch, cursor) : [];
    // A client that is placed too early changes nothing, and the warning says what to write instead.
    const named = lines.filter(({ seq }) => doubt === undefined || branch.moments[seq]?.choice?.type !== 'client');
    return joinSentences(
      lastItems(
        named.map(({ line, why }) => strings.idle(line, why)),
        NAMED_LINES,
      ),
    );
  });
  const [dismissed, setDismissed] = useState<readonly (readonly [Scenario, string])[]>([]);
  const warning = [idle, doubt].find(
    (text) => text && !dismissed.some(([of, seen]) => of === scenario && seen === text),
  );
  if (warning === undefined) return null;
  return (
    <Note isWarning dismiss={() => setDismissed([...dismissed, [scenario, warning]])}>
      <span className={styles.text}>{warning}</span>
    </Note>
  );
}
