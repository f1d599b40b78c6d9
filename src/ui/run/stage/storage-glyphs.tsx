/** The sheet and the padlock, which only some subjects draw. */
import styles from './stage.module.css';
import type { At } from './glyphs.tsx';

/** A sheet of paper with a folded corner, within the circle of a server. */
export function Sheet({ radius }: { readonly radius: number }) {
  const [x, y, fold] = [radius * 0.85, radius * 0.9, radius * 0.35];
  const d = `M${-x} ${-y}H${x - fold}L${x} ${fold - y}V${y}H${-x}ZM${x - fold} ${-y}V${fold - y}H${x}`;
  return <path className={styles.store} d={d} />;
}

/** The padlock is open if its holder is in doubt. */
export function Padlock({ x = 0, y = 0, size, closed }: At & { readonly closed: boolean }) {
  return (
    <g className={styles.badge} transform={`translate(${x} ${y}) scale(${size / 9})`}>
      <circle r={9} />
      <path className={styles.padlock} d={`M-2.5 -1v-2a2.5 2.5 0 0 1 5 0${closed ? 'v2' : ''}`} />
      <rect x={-4.5} y={-1} width={9} height={6.5} rx={1} />
    </g>
  );
}
