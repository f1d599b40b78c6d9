/** Says what the lab assumed about the initial disks of the scenario on screen, and why no run can produce them. */
import { useEffect, useState } from 'react';
import { startWarning } from '#app/play/start/warning.ts';
import { joinSentences } from '#base/prose.ts';
import { errorSentence, sentenceIn, type Sentence } from '#model/sentence.ts';
import { useLabState } from '#ui/shared/use-lab.ts';
import styles from './Notices.module.css';
import { Note } from './Note.tsx';

export function StartNote() {
  const { plugin, scenario, language } = useLabState(({ plugin, branch, language }) => ({
    plugin,
    scenario: branch.scenario,
    language,
  }));
  const startNotes = useLabState(({ provenance }) => provenance.startNotes);
  const [notes, setNotes] = useState<readonly Sentence[]>([]);
  useEffect(() => {
    const show = (warning: Sentence | null): void =>
      setNotes([...(startNotes ?? []), ...(warning === null ? [] : [warning])]);
    void startWarning(plugin, scenario).catch(errorSentence).then(show);
  }, [plugin, scenario, startNotes]);
  if (notes.length === 0) return null;
  return (
    <Note dismiss={() => setNotes([])}>
      <span className={styles.text}>{joinSentences(notes.map((note) => sentenceIn(note, language)))}</span>
    </Note>
  );
}
