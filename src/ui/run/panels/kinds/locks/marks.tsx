/** The client colours and the read and write symbols, shared by the lock chart, its legend and its details. */
import { Check, X, Zap } from 'lucide-react';
import type { CSSProperties } from 'react';
import { clientColour, type LockMark } from '#model/panels/lock-chart.ts';
import styles from './Chart.module.css';

export function colourOf(client: number | null): CSSProperties {
  const colour = client === null ? 'var(--ink-soft)' : `var(--epoch-${clientColour(client)})`;
  return { '--client': colour } as CSSProperties;
}

const ICONS = { accepted: Check, refused: X, harmful: Zap, renewed: null };

export function Sign({ kind }: { readonly kind: LockMark['kind'] }) {
  const Icon = ICONS[kind];
  return (
    <span className={styles.sign} data-kind={kind} aria-hidden>
      {Icon !== null && <Icon size={10} strokeWidth={3.5} />}
    </span>
  );
}
