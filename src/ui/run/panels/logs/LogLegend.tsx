/** The legends of the log grid: a short one, and the full one with the plugin's description of each mark. */
import type { LogRow } from '#model/panels.ts';
import type { LegendEntry } from '#model/view.ts';
import { FateSample, type Fates } from '#ui/run/panels/kinds/parts/fates.tsx';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { sampleColour } from '#ui/run/sample-colour.ts';
import { useProtocolStrings, useView, useStrings } from '#ui/shared/use-lab.ts';
import cells from '#ui/run/panels/kinds/parts/cells.module.css';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { hasBareCells } from './columns.ts';
import styles from './LogGrid.module.css';

const MARKS: readonly string[] = ['match', 'next', 'unsynced', 'committed', 'applied'];

interface Props {
  readonly rows: readonly LogRow[];
  readonly fates: Fates;
}

export interface KeyProps extends Props {
  readonly isCompact: boolean;
  /** Some cell became final in this round. */
  readonly hasFresh: boolean;
}

/** Lists only the marks that are in the picture. */
export function LogKey({ rows, fates, isCompact, hasFresh }: KeyProps) {
  const { key, states, fresh } = useStrings(panelStrings).logs;
  const { epoch } = useProtocolStrings();
  const newest = rows.flatMap((row) => row.cells.slice(-1));
  const showsEpochs = (isCompact || hasBareCells(rows)) && newest.every(({ corner }) => corner === undefined);
  const oldest = rows.find((row) => row.cells.length > 0)?.cells[0]?.epoch;
  if (oldest === undefined) return null;
  return (
    <p className={styles.key} style={sampleColour([oldest])}>
      {(fates.used.has('committed') || fates.used.has('applied')) && (
        <span>
          {committedEpochs(rows, oldest).map((one) => (
            <span key={one} style={sampleColour([one])}>
              <Sample mark="committed" rows={rows} />
            </span>
          ))}{' '}
          {key.final}
        </span>
      )}
      {fates.marks
        .filter((mark) => fates.used.has(mark))
        .map((mark) => (
          <span key={mark}>
            <FateSample mark={mark} /> {states[mark]}
          </span>
        ))}
      {rows.some((row) => row.cells.some(({ isLostCommit }) => isLostCommit)) && (
        <span>
          <span className={cells.sample} data-lost-commit aria-hidden /> {states.lostCommit}
        </span>
      )}
      {hasFresh && (
        <span>
          <span className={cells.sample} data-fresh aria-hidden /> {fresh}
        </span>
      )}
      {newest.some(({ state }) => state === 'unsynced') && (
        <span>
          <Sample mark="unsynced" rows={rows} /> {key.unsynced}
        </span>
      )}
      <span>{showsEpochs ? key.number(epoch) : key.colour(epoch)}</span>
    </p>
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
          <FateSample mark={mark} /> {logs.states[mark]}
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
