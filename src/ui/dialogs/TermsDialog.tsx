/** All words that labels take for granted, on one page: those of the protocol on screen, then the lab's own. */
import { use } from 'react';
import type { GlossaryEntry } from '#model/plugin.ts';
import { glossaryOf } from '#ui/glossary/glossary.ts';
import { glossaryWords } from '#ui/glossary/strings/strings.ts';
import { LazyPart } from '#ui/lazy.tsx';
import { useCatalogue, useLabState, useWords } from '#ui/use-lab.ts';
import { DialogFrame } from './DialogFrame.tsx';
import styles from './dialogs.module.css';

export function TermsDialog() {
  const words = useWords(glossaryWords);
  return (
    <DialogFrame title={words.title} text={words.text} wide>
      <LazyPart>
        <Entries />
      </LazyPart>
    </DialogFrame>
  );
}

function Entries() {
  const words = useWords(glossaryWords);
  const { name } = useCatalogue();
  const { exhibit, language } = useLabState(({ exhibit, language }) => ({ exhibit, language }));
  const { protocol, lab } = use(glossaryOf(exhibit, language));
  return (
    <>
      {protocol.length > 0 && <List title={words.of(name)} entries={protocol} />}
      <List title={words.ofLab} entries={lab} />
    </>
  );
}

function List({ title, entries }: { readonly title: string; readonly entries: readonly GlossaryEntry[] }) {
  return (
    <section aria-label={title}>
      <h3 className={styles.sub}>{title}</h3>
      <dl className={styles.terms}>
        {entries.map(({ forms: [term], text }) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
