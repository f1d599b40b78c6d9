/** KeepAlives and their replies, as lines between the master's bar above and the client's below. */
import type { LockLine } from '#model/panels/lock-chart.ts';
import styles from './Chart.module.css';
import { placeOf, type Shown } from './window.ts';

/** Each line's start and end, in percent from the top, and the symbol at its end. */
const SHAPES: { readonly [kind in LockLine['kind']]: readonly [from: number, to: number, end: string] } = {
  'keep-alive': [100, 12, 'M-2.25 0a2.25 2.25 0 1 0 4.5 0a2.25 2.25 0 1 0-4.5 0'],
  reply: [12, 100, 'M0-1l-2.5-5h5z'],
  unanswered: [100, 45, ''],
  undelivered: [12, 65, 'M-3 0h6'],
};

export function KeepAlives({ lines, frame }: { readonly lines: readonly LockLine[]; readonly frame: Shown }) {
  return (
    <svg className={styles.lines} role="none">
      {lines.map(({ kind, from, to, master, text }, index) => {
        const [left, right] = [placeOf(frame, from), placeOf(frame, to ?? frame.now)];
        if (right < 0 || left > 100) return null;
        return (
          <g
            key={index}
            className={styles.line}
            data-kind={kind}
            data-master={master}
            data-tip={text}
            role="img"
            aria-label={text}
          >
            <Stroke kind={kind} left={left} right={right} />
          </g>
        );
      })}
    </svg>
  );
}

export function LineSample({ kind }: Pick<LockLine, 'kind'>) {
  const [left, right] = kind === 'reply' || kind === 'undelivered' ? [50, 50] : [0, 90];
  return (
    <svg className={styles.sample} aria-hidden>
      <g className={styles.line} data-kind={kind}>
        <Stroke kind={kind} left={left} right={right} />
      </g>
    </svg>
  );
}

function Stroke({ kind, left, right }: Pick<LockLine, 'kind'> & { readonly left: number; readonly right: number }) {
  const [from, to, end] = SHAPES[kind];
  const ends = { x1: `${left}%`, y1: `${from}%`, x2: `${right}%`, y2: `${to}%` };
  return (
    <>
      <line {...ends} />
      <line {...ends} className={styles.target} />
      <svg x={ends.x2} y={ends.y2}>
        <path d={end} />
      </svg>
    </>
  );
}
