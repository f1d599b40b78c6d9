/** A panel of what nodes wrote: for each its latest lines, each with the way to its event. */
import { memo } from 'react';
import type { OutputLine, OutputPanel } from '#model/output-panel.ts';
import { Empty } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { panelStrings } from '#ui/run/panels/strings/strings.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Output.module.css';

/** While the run plays only so many lines are drawn: a program may replace them all for every picture. */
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
      {/* The keyboard has the table of events for this; here it would have hundreds of stops. */}
      <span className={styles.event} title={strings.event(seq)} onClick={() => lab.seek(seq)}>
        {seq}
      </span>
      <samp>{text}</samp>
    </li>
  );
});
