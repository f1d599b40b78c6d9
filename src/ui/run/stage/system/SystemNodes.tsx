/** A system's nodes: a card for each part in front of the shards, and a circle for each copy of a shard. */
import { EyeOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { isUnspaced } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { ShardCopy, SystemCard, SystemNode, SystemView } from '#model/system-view.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { Crown, FaultMark } from '#ui/run/stage/glyphs.tsx';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import stage from '#ui/run/stage/stage.module.css';
import { epochInk } from '#app/plugins/epoch-colours.ts';
import { nameByDrawnText } from '#ui/shared/visible-name.ts';
import { CROWNED_ROW, type SystemLayout } from './layout.ts';
import { FittedText, QueueBlocks, wrapLine } from './parts.tsx';
import styles from './system.module.css';

interface Props {
  readonly system: SystemView;
  readonly layout: SystemLayout;
  /** Draws a copy's election timeout, which is shown only while its shard needs a new leader. */
  readonly drawTimer?: (id: NodeId) => ReactNode;
  /** The keys of the selected node and of the tab stop. */
  readonly selected?: string | null;
  readonly tabbable?: string;
}

const LINE = 14;
/** How much larger the text is in a card that has room for it. */
const ROOMY_TEXT = 1.15;

export function SystemNodes({ system, layout: { places, rows }, drawTimer, selected, tabbable }: Props) {
  const { clients, balancer, routers, cache, monitor, shards, zones } = system;
  const draw = (node: SystemNode & Partial<ShardCopy>, look: string, contents: ReactNode) => {
    const { id, status, description, isMisjudged, epoch = null, isSlow = false } = node;
    const { x, y, halfWidth, halfHeight, shape } = places[id]!;
    const key = keyOf({ type: 'node', node: id });
    const [inset, size] = [shape === 'box' ? 2 : 0.26 * halfWidth, halfHeight < 14 ? 6 : 8];
    const corner = { x: halfWidth - inset, y: inset - halfHeight, size };
    return (
      <g
        key={id}
        ref={nameByDrawnText([description])}
        className={styles.node}
        transform={`translate(${x} ${y})`}
        style={{ color: epochInk(epoch) }}
        data-key={key}
        data-values={id}
        data-status={status}
        data-look={look}
        role="button"
        tabIndex={tabbable === key ? 0 : -1}
        aria-pressed={selected === key}
        aria-haspopup="menu"
      >
        {contents}
        {status !== 'up' && <FaultMark {...corner} kind={status === 'down' ? 'crashed' : 'paused'} />}
        {status === 'up' && isSlow && <FaultMark {...corner} kind="slow" />}
        {isMisjudged && halfWidth >= 12 && <Unseen {...corner} x={-corner.x} />}
      </g>
    );
  };
  const hasCrowns = rows[0]!.bottom - rows[0]!.top >= CROWNED_ROW;
  return (
    <>
      {[...clients, balancer, ...routers, ...(cache === null ? [] : [cache]), monitor].map((card) =>
        draw(
          card,
          card.mood,
          <Card card={card} zone={zones.find(({ nodes }) => nodes.includes(card.id))?.name} place={places[card.id]!} />,
        ),
      )}
      {shards.flatMap(({ copies, isSpare, mood }) =>
        copies.map((copy) =>
          draw(
            copy,
            isSpare ? 'spare' : copy.tone,
            <>
              <Copy copy={copy} radius={places[copy.id]!.halfWidth} isCrowned={hasCrowns && !isSpare} />
              {mood === 'bad' && drawTimer?.(copy.id)}
            </>,
          ),
        ),
      )}
    </>
  );
}

/** A crossed-out eye marks a node that the monitor is wrong about. */
function Unseen({ x, y, size }: { readonly [field in 'x' | 'y' | 'size']: number }) {
  return (
    <g className={styles.unseen} transform={`translate(${x} ${y})`}>
      <circle r={size} />
      <EyeOff x={-0.7 * size} y={-0.7 * size} size={1.4 * size} strokeWidth={2.5} aria-hidden />
    </g>
  );
}

interface CardProps {
  readonly card: SystemCard;
  readonly zone: string | undefined;
  readonly place: Place;
}

function Card({ card, zone, place: { halfWidth, halfHeight } }: CardProps) {
  const box = (margin: number) => ({
    x: -halfWidth - margin,
    y: -halfHeight - margin,
    width: 2 * (halfWidth + margin),
    height: 2 * (halfHeight + margin),
    rx: 8 + margin,
  });
  const width = 2 * halfWidth - 8;
  const room = width < 30 ? 0 : Math.max(0, Math.floor((2 * halfHeight - 4) / LINE) - 1);
  const lines = card.lines
    .flatMap((line) => (width < 50 && !isUnspaced(line) ? wrapLine(line, width) : line))
    .slice(0, room);
  const hasQueue = card.waiting > 0 && lines.length < room;
  const below = lines.length + (hasQueue ? 1 : 0);
  const scale = width >= 70 && 2 * halfHeight - 4 >= 3 * LINE * ROOMY_TEXT ? ROOMY_TEXT : 1;
  const top = (-below * LINE * scale) / 2;
  return (
    <>
      <rect className={styles.body} {...box(0)} />
      <rect className={stage.halo} {...box(3)} />
      <FittedText className={styles.name} y={top} width={width} size={13 * scale}>
        {zone === undefined ? card.title : [card.title, zone].join(width < 50 ? ' ' : ' · ')}
      </FittedText>
      {lines.map((line, i) => (
        <FittedText
          key={i}
          className={styles.state}
          y={top + (i + 1) * LINE * scale + 1}
          width={width}
          size={11 * scale}
        >
          {line}
        </FittedText>
      ))}
      {hasQueue && <QueueBlocks x={5 - halfWidth} y={-top + 1} width={width} count={card.waiting} />}
    </>
  );
}

function Copy({
  copy,
  radius,
  isCrowned,
}: {
  readonly copy: ShardCopy;
  readonly radius: number;
  readonly isCrowned: boolean;
}) {
  const hasRole = radius >= 22;
  const scale = Math.max(1, radius / 24);
  return (
    <>
      <circle className={styles.body} r={radius} />
      <circle className={stage.halo} r={radius + 3} />
      <FittedText
        className={styles.name}
        y={hasRole ? -5 * scale : 0}
        width={2 * radius - 3}
        size={Math.min(13 * scale, 1.3 * radius)}
      >
        {radius >= 12 ? copy.id : copy.id.slice(-1)}
      </FittedText>
      {hasRole && (
        <FittedText y={9 * scale} width={2 * radius - 1} size={9 * scale}>
          {copy.role}
        </FittedText>
      )}
      {isCrowned && copy.tone === 'leading' && <Crown y={-radius - 5} size={6} />}
    </>
  );
}
