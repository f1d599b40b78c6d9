/** A panel with the latest output lines of each node. Each line links to its event. */
import { memo } from 'react';
import type { OutputLine, OutputPanel } from '#model/panels/output-panel.ts';
import { Empty } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Output.module.css';

/** The number of lines drawn during playback. It is small because a program may replace all of them in every frame. */
const IN_SIGHT = 8;

export function Output({ panel: { sources, empty } }: { readonly panel: OutputPanel }) {
  if (sources.length === 0) return <Empty text={empty} />;
  return sources.map((source) => <Source key={source.node} {...source} />);
}

const Source = memo(function Source({ node, title, lines }: OutputPanel['sources'][number]) {
  const isPlaying = useLabState(({ status }) => status === 'playing');
  return (
    <div className={styles.source}>
      <b>{node}</b>
      <div className={styles.scroller} role="group" aria-label={title} tabIndex={0}>
        <ol className={styles.lines}>
          {(isPlaying ? lines.slice(-IN_SIGHT) : lines).map((line) => (
            <Line key={line.seq} {...line} />
          ))}
        </ol>
      </div>
    </div>
  );
});

const Line = memo(function Line({ seq, text, mood }: OutputLine) {
  const lab = useLab();
  const strings = useStrings(panelStrings);
  return (
    <li data-mood={mood}>
      {/* Not focusable, to avoid hundreds of tab stops. Keyboard users can use the table of events instead. */}
      <span className={styles.event} title={strings.event(seq)} onClick={() => lab.seek(seq)}>
        {seq}
      </span>
      <samp>{text}</samp>
    </li>
  );
});
