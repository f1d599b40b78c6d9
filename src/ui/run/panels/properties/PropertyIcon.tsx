/** How a property stands, as a mark. */
import { Check, Circle, CircleX, Eye, Minus } from 'lucide-react';
import type { PropertyStatus } from './property-status.ts';
import styles from './Properties.module.css';

/** Shapes say as much as colours. */
export function PropertyIcon({
  state,
  size = 15,
}: {
  readonly state: PropertyStatus['state'];
  readonly size?: number;
}) {
  const Icon = { holds: Check, excused: Minus, broken: CircleX, sighted: Eye, unseen: Circle }[state];
  return <Icon size={size} className={styles.icon} data-state={state} aria-hidden />;
}
