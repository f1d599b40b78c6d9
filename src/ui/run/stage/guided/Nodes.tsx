/** The servers and clients of the guided picture, and the values beside them. */
import { Check, Lock, X } from 'lucide-react';
import type { Millis } from '#model/protocol.ts';
import { Cross, Crown, Cylinder, PauseBars, Sheet } from '#ui/run/stage/glyphs.tsx';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import { hasNotStarted } from '#ui/run/stage/names.ts';
import { Arc } from '#ui/run/stage/nodes/Arc.tsx';
import stage from '#ui/run/stage/stage.module.css';
import { chunkFill, chunkStroke } from '#ui/shared/theme/chunk-colours.ts';
import { paletteColour } from '#ui/shared/theme/epochs.ts';
import { ICON_WIDTH, type Chip } from './chips.ts';
import type { Figure } from './figures.ts';
import styles from './guided.module.css';
import { FONT_SIZE } from './layout.ts';

interface Props {
  readonly figure: Figure;
  /** The accessible name, and the name that is drawn. */
  readonly name: string;
  readonly label: string;
  readonly selected: string | null;
  readonly tabbable: string;
  /** The time that a full timer ring represents. */
  readonly longest: Millis;
  /** A button covers the lower half of the node. */
  readonly covered: boolean;
}

export function GuidedNode({ figure, name, label, selected, tabbable, longest, covered }: Props) {
  const { place, record, look, inside, insideFontSize } = figure;
  const { halfWidth, halfHeight } = place;
  const key = keyOf({ type: 'node', node: place.id });
  const isClient = place.shape === 'box';
  const lines = covered ? [] : inside;
  const top = covered ? -halfHeight * 0.45 : -lines.length * 7.5 + (look.shape === 'database' ? halfHeight * 0.15 : 0);
  const corner = isClient ? { x: halfWidth - 2, y: 2 - halfHeight } : { x: halfWidth * 0.74, y: -halfHeight * 0.74 };
  return (
    <g
      className={styles.node}
      transform={`translate(${place.x} ${place.y})`}
      data-key={key}
      data-tone={record.status === 'down' ? 'idle' : look.tone}
      data-status={record.status}
      role="button"
      tabIndex={tabbable === key ? 0 : -1}
      aria-label={name}
      aria-pressed={selected === key}
      aria-haspopup="menu"
    >
      {isClient ? <ClientBody figure={figure} /> : <ServerBody figure={figure} longest={longest} />}
      <text
        className={isClient ? undefined : styles.name}
        y={top}
        fontSize={isClient ? FONT_SIZE : halfWidth < 30 ? Math.min(FONT_SIZE, halfWidth * 0.85) : 18}
      >
        {label}
      </text>
      {lines.map((line, i) => (
        <text key={line} y={top + 18 + i * 16} fontSize={insideFontSize}>
          {line}
        </text>
      ))}
      {record.status === 'down' && !hasNotStarted(record) && <Cross {...corner} size={9} />}
      {record.status === 'paused' && <PauseBars {...corner} size={9} />}
    </g>
  );
}

function ClientBody({ figure: { place } }: Pick<Props, 'figure'>) {
  const box = (margin: number) => ({
    x: -place.halfWidth - margin,
    y: -place.halfHeight - margin,
    width: 2 * (place.halfWidth + margin),
    height: 2 * (place.halfHeight + margin),
    rx: 8 + margin,
  });
  return (
    <>
      <rect className={stage.halo} {...box(3)} />
      <rect className={styles.box} {...box(0)} />
    </>
  );
}

function ServerBody({ figure, longest }: Pick<Props, 'figure' | 'longest'>) {
  const { place, record, look, showsTimer } = figure;
  const radius = place.halfWidth;
  const ring = radius < 30 ? 3 : 6;
  const leads = look.tone === 'leading' && record.status !== 'down';
  // A candidate has a new timeout too, but the ring is there to show that its first one has run out.
  const waits = showsTimer && record.status !== 'down' && look.tone === 'following';
  return (
    <>
      <circle className={stage.hit} r={radius + 2} />
      <circle className={stage.halo} r={radius + 4} />
      {look.store === true && <Sheet radius={radius} />}
      {look.shape === 'database' && <Cylinder radius={radius * 1.15} />}
      {look.store !== true && look.shape === undefined && <circle className={styles.body} r={radius - 1} />}
      {waits && (
        <>
          <circle className={styles.track} r={radius - ring / 2} strokeWidth={ring} />
          <Arc
            record={record}
            timer={look.timer}
            longest={longest}
            radius={radius - ring / 2}
            width={ring}
            full={false}
          />
        </>
      )}
      {leads && <Crown y={-radius - 8} size={10} />}
    </>
  );
}

const ICONS = { lock: Lock, yes: Check, no: X };

export function Values({ figure, name }: Pick<Props, 'figure' | 'name'>) {
  const { place, record, chips } = figure;
  if (chips.length === 0) return null;
  return (
    <g className={styles.values} data-values={place.id} data-status={record.status} role="img" aria-label={name}>
      {chips.map((chip, i) => (
        <ValueChip key={`${i} ${chip.text}`} chip={chip} />
      ))}
    </g>
  );
}

function ValueChip({ chip }: { readonly chip: Chip }) {
  const { left, right, top, bottom, text, state, colour, digest, icon, fontSize } = chip;
  const Icon = icon === undefined ? null : ICONS[icon];
  const y = (top + bottom) / 2;
  const color = digest === undefined ? paletteColour(colour) : (state === 'settled' ? chunkFill : chunkStroke)(digest);
  return (
    <g data-state={state} data-chunk={digest} style={{ color }}>
      <rect x={left} y={top} width={right - left} height={bottom - top} rx={6} />
      {Icon && <Icon x={left + 5} y={y - 6.5} size={13} strokeWidth={2.6} aria-hidden />}
      <text x={(left + right + (Icon ? ICON_WIDTH : 0)) / 2} y={y} fontSize={fontSize}>
        {text}
      </text>
    </g>
  );
}
