/** Lists the fixes that a run from an old link or file lacks. For a saved run, the details are collapsed. */
import { X } from 'lucide-react';
import { useState } from 'react';
import type { OmittedFixes } from '#app/share/old-format.ts';
import { shareStrings } from '#app/share/strings/strings.ts';
import { joinSentences } from '#base/prose.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './Notices.module.css';
import own from './OldFormatNote.module.css';

export function OldFormatNote({ fixes }: { readonly fixes: OmittedFixes }) {
  const strings = useStrings(shareStrings).oldFormat;
  const common = useStrings(commonStrings);
  const [dismissed, setDismissed] = useState<OmittedFixes | null>(null);
  if (dismissed === fixes) return null;
  return (
    <div className={`${styles.notice} ${own.note}`} role="note">
      <details className={styles.text} open={fixes.isScenario}>
        <summary>{strings.summary(fixes)}</summary>
        {joinSentences([strings.list(fixes), strings.remedy(fixes)])}
      </details>
      <button
        type="button"
        className={`${controls.icon} ${styles.close}`}
        aria-label={common.dismiss}
        onClick={() => setDismissed(fixes)}
      >
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
