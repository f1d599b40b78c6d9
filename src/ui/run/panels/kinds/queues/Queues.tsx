/** Draws each server's requests as blocks, and the balancer's latest picks as a strip. */
import { useRef, type CSSProperties } from 'react';
import type { QueuedRequest, QueueRow, QueuesPanel } from '#model/panels/queues-panel.ts';
import { Charts } from '#ui/run/panels/kinds/charts/Charts.tsx';
import { Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import { Key } from '#ui/run/panels/kinds/parts/Key.tsx';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { useSpread } from '#ui/run/panels/spread.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { paletteColour, serverTone } from '#app/plugins/epoch-colours.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Queues.module.css';
import { queuesStrings } from './strings/en.ts';

/** Widths in px: a block with its gap, what it gains at full spread, and the count of the blocks that do not fit. */
const [BLOCK, GAIN, COUNT] = [13, 7, 44];
const PLOT_PX = { compact: 48, gain: 44 };

const colourOf = (row: number) => ({ '--server': paletteColour(serverTone(row)) }) as CSSProperties;

function describeRows({ rows }: QueuesPanel): readonly RowContent[] {
  return rows.map(({ node, status, tags, length, received }) => ({
    name: node,
    items: [{ length, received }, ...tags],
    damage: [...(status === 'up' ? [] : [status]), ...tags.filter(({ mood }) => mood === 'bad')],
    isBusy: length > 0,
  }));
}

export function Queues({ panel, explained }: { readonly panel: QueuesPanel; readonly explained: boolean }) {
  const { title, summary, rows, picks, charts } = panel;
  const strings = useStrings(queuesStrings);
  const tip = useTip();
  const column = useRef<HTMLSpanElement>(null);
  const width = useSize(column)?.width ?? 0;
  const plotHeight = PLOT_PX.compact + PLOT_PX.gain * useSpread();
  const weights = useRowWeights(panel, describeRows);
  const most = Math.max(1, ...rows.map(({ received }) => received));
  return (
    <div className={styles.panel} {...tip.handlers} data-rows>
      <div className={styles.summary} data-conclusion>
        <Lines lines={[summary]} />
      </div>
      <div className={styles.table}>
        <div className={styles.head} aria-hidden>
          <span>{strings.columns.server}</span>
          <span>{strings.columns.working}</span>
          <span ref={column}>{strings.columns.waiting}</span>
          <span>{strings.columns.received}</span>
        </div>
        <ul aria-label={title}>
          {rows.map((row, index) => (
            <Row key={row.node} row={row} index={index} width={width} most={most} weight={weights[index]} />
          ))}
        </ul>
      </div>
      <div className={styles.picks} role="img" aria-label={strings.picksText(picks.map((row) => rows[row]!.label))}>
        <span>{strings.picks}</span>
        <div>
          {picks.map((row, i) => (
            <b key={i} style={colourOf(row)}>
              {row + 1}
            </b>
          ))}
        </div>
      </div>
      {explained && (
        <ul className={parts.legend} aria-label={strings.legend}>
          {Object.entries(strings.states).map(([state, text]) => (
            <li key={state}>
              <i className={styles.block} data-state={state} /> {text}
            </li>
          ))}
        </ul>
      )}
      {!explained && <Key>{strings.key}</Key>}
      {charts && <Charts panel={charts} height={plotHeight} />}
      <LaterTip tip={tip} />
    </div>
  );
}

interface RowProps {
  readonly row: QueueRow;
  readonly index: number;
  /** The width of the queue's column. */
  readonly width: number;
  /** The largest number of requests that any server has received. */
  readonly most: number;
  readonly weight: number | undefined;
}

function Row({ row, index, width, most, weight }: RowProps) {
  const lab = useLab();
  const strings = useStrings(queuesStrings);
  const { node, label, status, tags, working, waiting, length, received, text } = row;
  const block = BLOCK + GAIN * useSpread();
  const fitsAll = length * block <= width && waiting.length === length;
  const shown = fitsAll ? waiting : waiting.slice(0, Math.max(0, Math.floor((width - COUNT) / block)));
  return (
    <li className={styles.row} data-status={status} data-weight={weight} style={colourOf(index)} aria-label={text}>
      <button type="button" className={styles.name} onClick={() => lab.select({ type: 'node', node })}>
        <b aria-hidden>{index + 1}</b>
        <span>{label}</span>
      </button>
      <span className={styles.workers} aria-hidden>
        {working.map((request, i) => (
          <Block key={i} request={request} />
        ))}
      </span>
      <span className={styles.queue} aria-hidden>
        {shown.map((request, i) => (
          <Block key={i} request={request} />
        ))}
        {shown.length < length && <small>{strings.more(length - shown.length)}</small>}
      </span>
      <span className={styles.received} style={{ '--share': received / most } as CSSProperties} aria-hidden>
        {received}
      </span>
      <span className={styles.tags}>
        {tags.map(({ text: tag, mood }) => (
          <span key={tag} data-mood={mood}>
            {tag}
          </span>
        ))}
      </span>
    </li>
  );
}

function Block({ request }: { readonly request: QueuedRequest | null }) {
  return <i className={styles.block} data-state={request?.state ?? 'idle'} data-tip={request?.text} />;
}
