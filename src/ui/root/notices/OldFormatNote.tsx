/** Says what an old link or file lacks, and if a scenario now runs differently. A recording's details are collapsed. */
import { useState } from 'react';
import type { Provenance } from '#app/share/provenance.ts';
import { shareStrings } from '#app/share/strings/strings.ts';
import { joinSentences } from '#base/prose.ts';
import { settingTitles } from '#model/setting-titles.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Notices.module.css';
import { Note } from './Note.tsx';

export function OldFormatNote({ provenance }: { readonly provenance: Provenance }) {
  const strings = useStrings(shareStrings).oldFormat;
  const { omittedFixes, correctedFormat } = provenance;
  // A run that goes on with the current code has the later rules.
  const off = useLabState(({ branch }) => branch.scenario.off);
  const fixes = omittedFixes && { ...omittedFixes, rules: omittedFixes.rules.filter((id) => off.includes(id)) };
  const { plugin, language } = useLabState(({ plugin, language }) => ({ plugin, language }));
  const titleOf = (id: string): string => plugin.strings[language].rules[id]?.title ?? id;
  const [dismissed, setDismissed] = useState<object | null>(null);
  const subject = omittedFixes ?? provenance;
  if (dismissed === subject || (fixes && fixes.rules.length + fixes.settings.length + fixes.corrections === 0))
    return null;
  const corrected = correctedFormat === undefined ? [] : [strings.corrected(correctedFormat)];
  return (
    <Note dismiss={() => setDismissed(subject)}>
      {fixes === undefined ? (
        <span className={styles.text}>{corrected}</span>
      ) : (
        <details className={styles.text} open={fixes.fileFormat !== null}>
          <summary>{joinSentences([...corrected, strings.summary(fixes)])}</summary>
          {joinSentences([
            strings.list({ ...fixes, rules: fixes.rules.map(titleOf) }, settingTitles(plugin, language)),
            strings.remedy(fixes),
          ])}
        </details>
      )}
    </Note>
  );
}
