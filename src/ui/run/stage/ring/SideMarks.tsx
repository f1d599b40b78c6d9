/** The labels of a partition's sides on a ring. */
import { BADGE_PX, DIVIDER_PX, letterOf, type RingPartition } from './partition.ts';
import styles from './ring.module.css';

const HALO_PX = 5;
/** The largest side is grey. The accent is left out, because it marks the selected node. */
const COLOURS = ['var(--ink-soft)', 'var(--warn)', 'var(--good)'];

export function SideMarks({ partition }: { readonly partition: RingPartition }) {
  const { sides, badges, labels, list, islands } = partition;
  const bySize = sides.toSorted((a, b) => b.length - a.length);
  const colours = sides.map((side) => COLOURS[bySize.indexOf(side) % COLOURS.length]);
  const teeth = Math.floor(Math.max(0, ...list.map(({ box }) => box.right - list[0]!.box.left)) / 10);
  return (
    <g className={styles.sides} data-sides data-follows aria-hidden>
      {badges.map(({ x, y, side, place }, index) => (
        <g key={index} className={styles.badge} color={colours[side]} data-side-of={place?.id}>
          {place !== undefined && place.shape !== 'box' && !islands.some(({ places }) => places.includes(place)) && (
            <rect
              className={styles.halo}
              x={place.x - place.halfWidth - HALO_PX}
              y={place.y - place.halfHeight - HALO_PX}
              width={2 * (place.halfWidth + HALO_PX)}
              height={2 * (place.halfHeight + HALO_PX)}
              rx={HALO_PX + place.halfWidth}
            />
          )}
          {place === undefined && side > 0 && (
            <path
              className={styles.divider}
              d={`M${x - BADGE_PX / 2} ${y - (BADGE_PX + DIVIDER_PX) / 2 + 2}${'l5-4 5 4'.repeat(teeth)}`}
            />
          )}
          <rect x={x - BADGE_PX / 2} y={y - BADGE_PX / 2} width={BADGE_PX} height={BADGE_PX} rx={4} />
          <text x={x} y={y} fontSize={11.5} textAnchor="middle">
            {letterOf(side)}
          </text>
        </g>
      ))}
      {labels.map(({ x, y, size, text }, index) => (
        <text key={index} x={x} y={y} fontSize={size} fontWeight={600} textAnchor="middle">
          {text}
        </text>
      ))}
      {list.map(({ box, y, size, text }, index) => (
        <text key={index} x={box.left} y={y} fontSize={size}>
          {text}
        </text>
      ))}
    </g>
  );
}
