/** What the bars, the legend and the details of locks share: the clients' colours, and the signs of reads and writes. */
import { Check, X } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { LockMark } from '#model/lock-chart.ts';
import styles from './Chart.module.css';

/** Those of the epochs' colours that cannot be taken for the red of a conflict. */
const COLOURS = [0, 1, 5, 4, 6];

export function colourOf(client: number | null): CSSProperties {
  const colour = client === null ? 'var(--ink-soft)' : `var(--epoch-${COLOURS[client % COLOURS.length]})`;
  return { '--client': colour } as CSSProperties;
}

export function Sign({ kind }: { readonly kind: LockMark['kind'] }) {
  const Icon = kind === 'refused' ? X : Check;
  return (
    <span className={styles.sign} data-kind={kind} aria-hidden>
      {kind !== 'renewed' && <Icon size={10} strokeWidth={3.5} />}
    </span>
  );
}
