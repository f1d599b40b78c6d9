/**
 * * Shows which notes the nodes recorded during the search and which they never did. When the search ends, they are
 * sorted by frequency. The page draws little until then, because tasks take much longer when workers occupy every core.
 */
import { memo, useDeferredValue } from 'react';
import type { Job } from '#app/tool-pages/explore/job.ts';
import { countedNotes, type ProtocolPlugin } from '#model/plugin.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './explore.module.css';
import { exploreStrings, type ExplorePageStrings } from './strings/en.ts';

export function Coverage({
  job: { request, status, coverage },
  plugin,
}: {
  readonly job: Job;
  readonly plugin: ProtocolPlugin;
}) {
  const strings = useStrings(exploreStrings);
  // Sort only at the end, because rows that move several times per second are unreadable and expensive to lay out.
  const sorted = useDeferredValue(status !== 'running' && status !== 'paused');
  const notes = countedNotes(plugin).map((note) => ({
    note,
    source: plugin.notes[note]!.source,
    times: coverage[note] ?? 0,
  }));
  if (sorted) notes.sort((a, b) => b.times - a.times);
  const fired = notes.filter(({ times }) => times > 0);
  return (
    <section className={styles.coverage}>
      <h3 className={styles.heading}>
        {strings.coverage}
        <span className={styles.soft}>{strings.fired(fired.length, notes.length)}</span>
      </h3>
      <p className={styles.soft}>{strings.coverageText}</p>
      <ul className={styles.notes} style={{ '--rows': Math.ceil(notes.length / 2) } as React.CSSProperties}>
        {notes.map((note) => (
          <Note key={note.note} {...note} counted={request.kind === 'explore'} strings={strings} />
        ))}
      </ul>
    </section>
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
    <li title={source} data-silent={times === 0 || undefined}>
      <code>{spaced(note)}</code>
      <span>{times === 0 ? strings.never : counted ? strings.times(times) : strings.seen}</span>
    </li>
  );
});

/** Note names are hyphenated English identifiers and are not translated. */
function spaced(note: string): string {
  return note.replaceAll('-', ' ');
}
