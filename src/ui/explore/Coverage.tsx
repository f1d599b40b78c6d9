/** Which notes nodes wrote while they were searched, and which never came; at the end the most frequent first. */
import { memo, useDeferredValue } from 'react';
import type { Job } from '#app/explore/job.ts';
import type { Exhibit } from '#model/plugin.ts';
import { useWords } from '#ui/use-lab.ts';
import styles from './explore.module.css';
import type { SearchWords } from './strings/types.ts';
import { searchWords } from './strings/strings.ts';

export function Coverage({
  job: { request, status, coverage },
  exhibit,
}: {
  readonly job: Job;
  readonly exhibit: Exhibit;
}) {
  const words = useWords(searchWords);
  // Rows that change places several times a second cannot be read, and are costly to lay out.
  const sorted = useDeferredValue(status !== 'running' && status !== 'paused');
  const notes = Object.entries(exhibit.notes).map(([note, { source }]) => ({
    note,
    source,
    times: coverage[note] ?? 0,
  }));
  if (sorted) notes.sort((a, b) => b.times - a.times);
  const fired = notes.filter(({ times }) => times > 0);
  return (
    <section className={styles.coverage}>
      <h3 className={styles.heading}>
        {words.coverage}
        <span className={styles.soft}>{words.fired(fired.length, notes.length)}</span>
      </h3>
      <p className={styles.soft}>{words.coverageText}</p>
      <ul className={styles.notes} style={{ '--rows': Math.ceil(notes.length / 2) } as React.CSSProperties}>
        {notes.map((note) => (
          <Note key={note.note} {...note} counted={request.kind === 'explore'} words={words} />
        ))}
      </ul>
    </section>
  );
}

interface NoteProps {
  readonly note: string;
  readonly source: string | undefined;
  readonly times: number;
  /** Otherwise it is only known whether it was written. */
  readonly counted: boolean;
  readonly words: SearchWords;
}

const Note = memo(function Note({ note, source, times, counted, words }: NoteProps) {
  return (
    <li title={source} data-silent={times === 0 || undefined}>
      <code>{spaced(note)}</code>
      <span>{times === 0 ? words.never : counted ? words.times(times) : words.seen}</span>
    </li>
  );
});

/** The names of notes are English words, joined for programs; they are the same in all languages. */
function spaced(note: string): string {
  return note.replaceAll('-', ' ');
}
