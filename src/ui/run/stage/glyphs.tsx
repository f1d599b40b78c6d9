/** Small marks that the stage and the small pictures of clusters share, each centred on its point. */
import styles from './stage.module.css';

export interface At {
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
}

export function Crown({ x = 0, y = 0, size }: At) {
  const s = size;
  return (
    <path
      className={styles.crown}
      transform={`translate(${x} ${y})`}
      d={`M${-s} ${s * 0.55}L${-s} ${-s * 0.45}L${-s * 0.45} ${s * 0.02}L0 ${-s * 0.75}L${s * 0.45} ${s * 0.02}L${s} ${-s * 0.45}L${s} ${s * 0.55}Z`}
    />
  );
}

/** The usual symbol of a database, within the circle of a server. */
export function Cylinder({ radius }: { readonly radius: number }) {
  const [x, y] = [radius * 0.85, radius * 0.55];
  const arc = `A${x} ${radius * 0.24} 0 0`;
  return (
    <path
      className={styles.store}
      d={`M${-x} ${-y}${arc} 1 ${x} ${-y}V${y}${arc} 1 ${-x} ${y}ZM${x} ${-y}${arc} 1 ${-x} ${-y}`}
    />
  );
}

export function Scissors({ x = 0, y = 0, size }: At) {
  return (
    <g className={styles.scissors} transform={`translate(${x} ${y})`}>
      <circle r={size} />
      <g transform={`scale(${size / 18}) translate(-12 -12)`}>
        <circle cx="6" cy="6" r="3" />
        <circle cx="6" cy="18" r="3" />
        <path d="M20 4L8.12 15.88M14.47 14.48L20 20M8.12 8.12L12 12" />
      </g>
    </g>
  );
}

/** The symbol for held messages. */
export function Bars({ x = 0, y = 0, size }: At) {
  return (
    <g className={styles.holds} transform={`translate(${x} ${y})`}>
      <circle r={size} />
      <path d={`M${-size * 0.3} ${-size * 0.4}V${size * 0.4}M${size * 0.3} ${-size * 0.4}V${size * 0.4}`} />
    </g>
  );
}

/** An amber disc with a bolt for a crashed node, bars for a paused one, an hourglass for a slow one, or a cross for a lost message. */
export function FaultMark({ x = 0, y = 0, size, kind }: At & { readonly kind: keyof typeof FAULT_PATHS }) {
  return (
    <g className={styles.fault} transform={`translate(${x} ${y}) scale(${size / 12})`}>
      <circle r={12} />
      <path d={FAULT_PATHS[kind]} />
    </g>
  );
}

const FAULT_PATHS = {
  crashed: 'M1.5 -7L-5.5 1.5H-.5L-1.5 7L5.5 -1.5H.5Z',
  stopped: 'M-3.5 -3.5H3.5V3.5H-3.5Z',
  paused: 'M-3 -5V5M3 -5V5',
  slow: 'M-4.5 -6H4.5L-4.5 6H4.5Z',
  lost: 'M-4 -4L4 4M4 -4L-4 4',
};
