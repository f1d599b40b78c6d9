/** Says why no run can produce the initial disks of the scenario on screen. */
import { X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { startWarning } from '#app/play/start/warning.ts';
import { errorSentence, sentenceIn, type Sentence } from '#model/sentence.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Notices.module.css';
import own from './OldFormatNote.module.css';

export function StartNote() {
  const { plugin, scenario, language } = useLabState(({ plugin, branch, language }) => ({
    plugin,
    scenario: branch.scenario,
    language,
  }));
  const common = useStrings(commonStrings);
  const [warning, setWarning] = useState<Sentence | null>(null);
  useEffect(() => void startWarning(plugin, scenario).catch(errorSentence).then(setWarning), [plugin, scenario]);
  if (warning === null) return null;
  return (
    <div className={`${styles.notice} ${own.note}`} role="note">
      <span className={styles.text}>{sentenceIn(warning, language)}</span>
      <button
        type="button"
        className={`${controls.icon} ${styles.close}`}
        aria-label={common.dismiss}
        onClick={() => setWarning(null)}
      >
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
