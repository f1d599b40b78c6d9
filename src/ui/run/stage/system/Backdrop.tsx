/** What lies behind a system's nodes: the column titles, the flows between the layers, and the shards' boxes. */
import type { Box, Point } from '#base/geometry.ts';
import { joinPhrases } from '#base/prose.ts';
import type { ShardRow, SystemCard, SystemView } from '#model/system-view.ts';
import type { RowBox, SystemLayout } from './layout.ts';
import { FittedText, QueueBlocks, wrapLine } from './parts.tsx';
import styles from './system.module.css';

interface Props {
  readonly system: SystemView;
  readonly layout: SystemLayout;
}

/** The width of a link without traffic, and what the largest flow adds to it, in px. */
const FLOW = { idle: 1.5, largest: 13 } as const;

interface Flow {
  readonly path: string;
  readonly rate: number;
  readonly state: 'open' | 'blocked' | 'spare';
}

function curve(from: Point, to: Point): string {
  const x = (from.x + to.x) / 2;
  return `M${from.x} ${from.y}C${x} ${from.y} ${x} ${to.y} ${to.x} ${to.y}`;
}

function flowsOf({ system, layout: { places, rows, junction, isStacked } }: Props): readonly Flow[] {
  const side = ({ id }: SystemCard, sign: number): Point => {
    const { x, y, halfWidth } = places[id]!;
    return { x: x + sign * halfWidth, y };
  };
  const flow = (path: string, { rate, mood }: SystemCard): Flow => ({
    path,
    rate,
    state: mood === 'bad' ? 'blocked' : 'open',
  });
  const { clients, balancer, routers, cache, shards } = system;
  const down = ({ x, y }: Point) => `M${x} ${y}V${places[balancer.id]!.y}`;
  return [
    ...clients.map((one) => flow(isStacked ? down(places[one.id]!) : curve(side(one, 1), side(balancer, -1)), one)),
    ...routers.map((one) => flow(curve(side(balancer, 1), side(one, -1)) + curve(side(one, 1), junction), one)),
    ...(cache === null ? [] : [flow(curve(junction, side(cache, -1)), cache)]),
    ...shards.map(({ rate, isSpare, mood }, i): Flow => {
      const { left, top, bottom } = rows[i]!;
      const path = curve(junction, { x: left, y: (top + bottom) / 2 });
      return { path, rate, state: isSpare ? 'spare' : mood === 'bad' ? 'blocked' : 'open' };
    }),
  ];
}

/** The boxes of the backdrop's texts. */
export function textBoxes({ rows, titleRow, zones }: SystemLayout): readonly Box[] {
  const inRows = rows.flatMap((row) => [
    { ...row, right: row.copiesLeft - 2 },
    { ...row, left: row.stateLeft + 2 },
  ]);
  return [titleRow, ...inRows, ...zones];
}

export function Backdrop({ system, layout }: Props) {
  const flows = flowsOf({ system, layout });
  const largest = Math.max(1, ...flows.map(({ rate }) => rate));
  return (
    <>
      <g aria-hidden>
        {Object.entries(layout.titles).map(([column, { x, y }]) => (
          <text key={column} className={styles.title} x={x} y={y}>
            {system.titles[column as keyof SystemView['titles']]}
          </text>
        ))}
        {flows.map(({ path, rate, state }, i) => (
          <path
            key={i}
            className={styles.flow}
            data-state={state}
            d={path}
            strokeWidth={FLOW.idle + (state === 'open' ? (FLOW.largest * rate) / largest : 0)}
          />
        ))}
      </g>
      {system.shards.map((shard, i) => (
        <Shard key={shard.name} shard={shard} box={layout.rows[i]!} />
      ))}
    </>
  );
}

function Shard({ shard, box }: { readonly shard: ShardRow; readonly box: RowBox }) {
  const { name, contents, state, busy, waiting, mood, isSpare } = shard;
  const { left, right, top, bottom, copiesLeft, stateLeft } = box;
  const [height, middle, x] = [bottom - top, (top + bottom) / 2, stateLeft + 5];
  const [nameWidth, width] = [copiesLeft - left - 10, right - x - 6];
  const lines = height >= 32 && mood === 'bad' ? wrapLine(state, width) : [state];
  // A narrow box has no room for its contents under its name, so they go above its state.
  const place =
    height < 32 || contents === ''
      ? null
      : nameWidth >= 38
        ? 'name'
        : height >= 40 && lines.length === 1
          ? 'state'
          : null;
  const hasQueue = waiting > 0 && (busy === null || mood === 'warn');
  const hasMeter = height >= 24 && (hasQueue || busy !== null);
  const stateY = middle + (place === 'state' || lines.length > 1 ? 7 : 0) - (hasMeter ? 5 : 0);
  return (
    <g
      className={styles.shard}
      data-shard={name}
      data-mood={mood}
      data-spare={isSpare}
      role="img"
      aria-label={joinPhrases([name, state, contents].filter(Boolean))}
    >
      <rect x={left} y={top} width={right - left} height={height} rx={Math.min(10, height / 3)} />
      <text
        className={styles.name}
        x={left + (nameWidth >= 38 ? 10 : 5)}
        y={place === 'name' ? middle - 8 : middle}
        fontSize={nameWidth >= 38 ? 14 : 11}
      >
        {name}
      </text>
      {place !== null && (
        <FittedText
          {...(place === 'name' ? { x: left + 10, y: middle + 9, width: nameWidth } : { x, y: stateY - 14, width })}
          size={11}
        >
          {contents}
        </FittedText>
      )}
      {lines.map((line, i) => (
        <FittedText
          key={i}
          className={styles.state}
          x={x}
          y={stateY + 13 * (i + 1 - lines.length)}
          width={width}
          size={12}
        >
          {line}
        </FittedText>
      ))}
      {hasMeter && hasQueue && <QueueBlocks x={x} y={stateY + 12} width={width} count={waiting} />}
      {hasMeter && !hasQueue && (
        <>
          <path className={styles.track} d={`M${x + 2} ${stateY + 12}h${width - 4}`} />
          <path className={styles.busy} d={`M${x + 2} ${stateY + 12}h${(width - 4) * busy!}`} />
        </>
      )}
    </g>
  );
}
