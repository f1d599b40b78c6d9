/** The legends of the log grid: a short one, and the full one with the plugin's description of each mark. */
import { useState } from 'react';
import type { LogRow } from '#model/panels/panels.ts';
import type { LegendEntry } from '#model/view.ts';
import { FateSample, type Fates } from '#ui/run/panels/kinds/parts/fates.tsx';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { sampleColour } from '#ui/run/sample-colour.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useProtocolStrings, useView, useStrings } from '#ui/shared/use-lab.ts';
import cells from '#ui/run/panels/kinds/parts/cells.module.css';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { hasBareCells } from './columns.ts';
import styles from './LogGrid.module.css';
import { epochOfMark, type MarkedRow } from './marked-rows.ts';

const MARKS: readonly string[] = ['match', 'next', 'unsynced', 'committed', 'applied'];

interface Props {
  readonly rows: readonly LogRow[];
  readonly fates: Fates;
}

export interface KeyProps extends Props {
  readonly rows: readonly MarkedRow[];
  readonly isCompact: boolean;
}

type KeyMark = 'colour' | 'committed' | Fates['marks'][number] | 'lostCommit' | 'conflict' | 'unsynced' | 'fresh';

/** The marks that are in the picture. Those that come and go most often are last, where they move no others. */
function marksIn({ rows, fates, isCompact }: KeyProps): readonly KeyMark[] {
  const newest = rows.flatMap((row) => row.cells.slice(-1));
  const showsEpochs = (isCompact || hasBareCells(rows)) && newest.every(({ corner }) => corner === undefined);
  const marks: readonly (KeyMark | false)[] = [
    !showsEpochs && 'colour',
    (fates.used.has('committed') || fates.used.has('applied')) && 'committed',
    rows.some((row) => row.cells.some(({ isLostCommit }) => isLostCommit)) && 'lostCommit',
    rows.some((row) => row.cells.some(({ conflict }) => conflict)) && 'conflict',
    ...fates.marks.filter((mark) => fates.used.has(mark)),
    rows.some(({ cells, syncing = [] }) => syncing.length > 0 || cells.at(-1)?.state === 'unsynced') && 'unsynced',
    rows.some(({ entries }) => entries.some(({ emphasis }) => emphasis === 'committed')) && 'fresh',
  ];
  return marks.filter((mark) => mark !== false);
}

/** The list stays as it is during a press, and only grows at its end during Play, so that it does not distract. */
function useSteadyMarks(marks: readonly KeyMark[]): readonly KeyMark[] {
  const isPlaying = useControl((now) => now.isPlaying);
  const isMoving = useControl(({ roundTarget }) => roundTarget !== null);
  const [shown, setShown] = useState(marks);
  const next = isPlaying ? [...new Set([...shown, ...marks])] : isMoving ? shown : marks;
  if (next.join() !== shown.join()) setShown(next);
  return next;
}

export function LogKey(props: KeyProps) {
  const { rows } = props;
  const { key, states, fresh } = useStrings(panelStrings).logs;
  const { epoch } = useProtocolStrings();
  const marks = useSteadyMarks(marksIn(props));
  const oldest = rows.find((row) => row.cells.length > 0)?.cells[0]?.epoch;
  if (oldest === undefined) return null;
  const texts = { ...states, committed: key.final, safe: key.safe, unsynced: key.unsynced, fresh };
  return (
    <p className={styles.key} data-part="log-key">
      <span>{marks.includes('colour') ? key.colour(epoch) : key.number(epoch)}</span>
      {marks
        .filter((mark) => mark !== 'colour')
        .map((mark) => (
          <span key={mark} style={sampleColour([epochOfMark(rows, mark) ?? oldest])}>
            <KeySample {...{ mark, rows, oldest }} /> {texts[mark]}
          </span>
        ))}
    </p>
  );
}

/** It appears with the first write, whose caption explains it, and then stays the same. */
export function PlainKey({ rows }: Pick<Props, 'rows'>) {
  const { states } = useStrings(panelStrings).logs;
  const write = rows.find(({ cells }) => cells.length > 1)?.cells[1];
  if (write === undefined) return null;
  return (
    <p className={styles.key} style={sampleColour([write.epoch])} data-part="log-key">
      <span>
        <FateSample mark="open" /> {states.open}
      </span>
      <span>
        <Sample mark="committed" rows={rows} /> {states.committed}
      </span>
    </p>
  );
}

interface SampleProps extends Pick<Props, 'rows'> {
  readonly mark: Exclude<KeyMark, 'colour'>;
  readonly oldest: number;
}

function KeySample({ mark, rows, oldest }: SampleProps) {
  if (mark === 'lostCommit') return <span className={cells.sample} data-lost-commit aria-hidden />;
  if (mark === 'conflict')
    return (
      <span className={styles.epochs} aria-hidden>
        <span className={cells.sample} data-conflict="first" />
        <span className={cells.sample} data-conflict="later" />
      </span>
    );
  if (mark === 'fresh') return <span className={cells.sample} data-fresh aria-hidden />;
  if (mark === 'unsynced') return <Sample mark={mark} rows={rows} />;
  if (mark !== 'committed') return <FateSample mark={mark} />;
  return (
    <span className={styles.epochs}>
      {committedEpochs(rows, oldest).map((one) => (
        <span key={one} style={sampleColour([one])}>
          <Sample mark={mark} rows={rows} />
        </span>
      ))}
    </span>
  );
}

/** The oldest and newest committed epochs. With only one sample, the other colours would seem to be uncommitted. */
function committedEpochs(rows: readonly LogRow[], oldest: number): readonly number[] {
  const newest = rows.map(
    (row) => row.cells.findLast(({ state }) => state === 'committed' || state === 'applied')?.epoch ?? oldest,
  );
  return [...new Set([oldest, Math.max(...newest)])];
}

/** `marksRound` adds the cell that became final in this round. */
export function LogLegend({ rows, fates, marksRound }: Props & { readonly marksRound: boolean }) {
  const { logs } = useStrings(panelStrings);
  const argued = fates.marks.includes('safe') ? fates.marks : [];
  const marks = argued.length > 0 ? MARKS : [...MARKS, 'local', 'doomed'];
  const entries = useView().legend.filter(({ mark }) => marks.includes(mark));
  const entered = rows.flatMap((row) => [row.snapshot, ...row.cells]);
  const epochs = entered.flatMap((entry) => (entry === null ? [] : [entry.epoch]));
  const protocolStrings = useProtocolStrings();
  return (
    <ul
      className={parts.legend}
      aria-label={logs.legend}
      style={sampleColour(epochs.length === 0 ? rows.map(({ epoch }) => epoch) : epochs)}
    >
      {epochs.length > 0 && (
        <li>
          <b className={styles.sampleMark} aria-hidden>
            {protocolStrings.epochText(Math.max(...epochs))}
          </b>{' '}
          <GlossaryText text={logs.colour(protocolStrings.epoch)} />
        </li>
      )}
      {entries.map((entry) => (
        <li key={entry.mark}>
          <Sample mark={entry.mark} rows={rows} /> <GlossaryText text={entry.text} />
        </li>
      ))}
      {marksRound && (
        <li>
          <span className={cells.sample} data-fresh aria-hidden /> {logs.fresh}
        </li>
      )}
      {argued.map((mark) => (
        <li key={mark}>
          <FateSample mark={mark} /> {mark === 'safe' ? logs.safe : logs.states[mark]}
        </li>
      ))}
    </ul>
  );
}

/** Match and next marks use the leader's colour, and entries use the colour of the newest epoch. */
function Sample({ mark, rows }: { readonly mark: LegendEntry['mark']; readonly rows: readonly LogRow[] }) {
  const leaders = rows.filter(({ marks }) => marks.length > 0);
  if (mark === 'match' || mark === 'next')
    return (
      <span
        className={styles.sampleMark}
        style={leaders.length === 0 ? {} : sampleColour(leaders.map(({ epoch }) => epoch))}
        aria-hidden
      >
        {mark === 'match' ? '●' : '▲'}
      </span>
    );
  return (
    <span className={cells.sample} data-state={mark} aria-hidden>
      <span className={cells.text}>x</span>
    </span>
  );
}
