/**
 * Shows which notes the nodes recorded during the search and which they never did. When the search ends, they are
 * sorted by frequency. The page draws little until then, because tasks take much longer when workers occupy every core.
 */
import { memo, useDeferredValue } from 'react';
import { isActive } from '#app/tool-pages/explore/job.ts';
import { countedNotes } from '#model/plugin.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import type { JobProps } from './job-props.ts';
import { exploreStrings, type ExplorePageStrings } from './strings/en.ts';

export function Coverage({ job, plugin }: JobProps) {
  const { request, coverage } = job;
  const strings = useStrings(exploreStrings);
  // Sort only at the end, because rows that move several times per second are unreadable and expensive to lay out.
  const sorted = useDeferredValue(!isActive(job));
  const notes = countedNotes(plugin).map((note) => ({
    note,
    source: plugin.notes[note]!.source,
    times: coverage[note] ?? 0,
  }));
  if (sorted) notes.sort((a, b) => b.times - a.times);
  const fired = notes.filter(({ times }) => times > 0);
  return (
    <>
      <p className={styles.soft}>{strings.coverageText(fired.length, notes.length)}</p>
      <ul className={styles.list}>
        {notes.map((note) => (
          <Note key={note.note} {...note} counted={request.kind === 'explore'} strings={strings} />
        ))}
      </ul>
    </>
  );
}

interface NoteProps {
  readonly note: string;
  readonly source: string | undefined;
  readonly times: number;
  /** If false, only whether the note occurred is known, not how often. */
  readonly counted: boolean;
  readonly strings: ExplorePageStrings;
}

const Note = memo(function Note({ note, source, times, counted, strings }: NoteProps) {
  return (
    <li title={source}>
      <code>{spaced(note)}</code>
      <span className={styles.soft}>{times === 0 ? strings.never : counted ? strings.times(times) : strings.seen}</span>
    </li>
  );
});

/** Note names are hyphenated English identifiers and are not translated. */
function spaced(note: string): string {
  return note.replaceAll('-', ' ');
}
