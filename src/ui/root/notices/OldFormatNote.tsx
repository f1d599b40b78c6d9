/** Lists the fixes that a run from an old link or file lacks. For a saved run, the details are collapsed. */
import { useState } from 'react';
import type { OmittedFixes } from '#app/share/provenance.ts';
import { shareStrings } from '#app/share/strings/strings.ts';
import { joinSentences } from '#base/prose.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './Notices.module.css';
import { Note } from './Note.tsx';

export function OldFormatNote({ fixes }: { readonly fixes: OmittedFixes }) {
  const strings = useStrings(shareStrings).oldFormat;
  const [dismissed, setDismissed] = useState<OmittedFixes | null>(null);
  if (dismissed === fixes) return null;
  return (
    <Note dismiss={() => setDismissed(fixes)}>
      <details className={styles.text} open={fixes.isScenario}>
        <summary>{strings.summary(fixes)}</summary>
        {joinSentences([strings.list(fixes), strings.remedy(fixes)])}
      </details>
    </Note>
  );
}
