/** A partition tears the ground. Nodes that keep their places are on torn islands instead. */
import type { Line, Point } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import { mentionedAmong, type Roster } from '#model/roster.ts';
import { along, type Place } from '#ui/run/stage/geometry/lane.ts';
import { tearReachOf, type Ground, type Layout } from '#ui/run/stage/geometry/layout.ts';
import { distance, rightOf, shifted } from '#ui/run/stage/geometry/route.ts';
import { textWidth } from '#base/text-width.ts';
import { sizesText, type Groups } from '#ui/run/stage/links/groups.ts';
import type { Figure } from '#ui/run/stage/nodes/figures.ts';
import type { StageStrings } from '#ui/run/stage/strings/en.ts';
import styles from './ground.module.css';
import { shoreOf, type Bridge, type Island } from './islands.ts';
import { sideLabelOf } from './side-label.ts';

interface Props {
  readonly layout: Layout;
  readonly sides: Groups;
  readonly islands: readonly Island[];
  readonly roster: Roster;
  /** The servers, without the resource. */
  readonly servers: readonly NodeId[];
  readonly figures: readonly Figure[];
  /** The labels leave out which side has a majority, because that could answer a question. */
  readonly isAsking: boolean;
  readonly strings: StageStrings;
}

export function Tears(props: Props) {
  const { layout, sides, islands, roster, servers, strings } = props;
  if (sides.length < 2) return null;
  const { grounds, tear, height, type } = layout;
  const groups = (grounds?.map(({ nodes }) => nodes) ?? sides).map((side) =>
    mentionedAmong(roster, side).filter((id) => servers.includes(id)),
  );
  return (
    <g className={styles.tears} role="img" aria-label={strings.groups(sizesText(groups))} data-tears>
      {grounds?.slice(1).map(({ left }) => (
        <path
          key={left}
          d={tearPath(
            [
              { x: left, y: -6 },
              { x: left, y: height },
            ],
            tearReachOf(type),
          )}
          data-tear
        />
      ))}
      {tear && <path d={tearPath(tear.line, tear.reach)} data-tear />}
      {islands.map((island, index) => (
        <IslandMark key={index} {...island} />
      ))}
      {grounds?.map((ground) => (
        <SideLabel key={ground.left} ground={ground} {...props} />
      ))}
    </g>
  );
}

/** The land is drawn over the edges, so that only the outline of the whole island remains. */
export function IslandMark({ places, bridges }: Island) {
  const paths = [...places.map(shorePath), ...bridges.map(bridgePath)];
  return (
    <g className={styles.island} data-island>
      <path className={styles.edge} d={paths.join('')} />
      {paths.map((path, index) => (
        <path key={index} d={path} data-moat={places[index]?.id} />
      ))}
    </g>
  );
}

function SideLabel({ ground, layout, servers, figures, isAsking, strings }: Props & { readonly ground: Ground }) {
  const { count, rest, hasMajority } = sideLabelOf(ground.nodes, servers, isAsking ? [] : figures, strings);
  const { type, height } = layout;
  const fontSize = type.small + (type.isLarge ? 1.5 : 0.5);
  const reach = tearReachOf(type);
  const [left, right] = [
    ground.left + (ground.left > 0 ? reach : 2),
    ground.right - (ground.right < layout.width - 1 ? reach : 2),
  ];
  const fits = (text: string): boolean => textWidth(text, fontSize) <= right - left;
  if (!fits(count)) return null;
  return (
    <text x={(left + right) / 2} y={height - (type.isLarge ? 16 : 9)} fontSize={fontSize} data-majority={hasMajority}>
      <tspan fontWeight={600}>{count}</tspan>
      {fits(count + rest) && rest}
    </text>
  );
}

const outline = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}Z`;

/** The ends lie outside the stage. */
function tearPath([from, to]: Line, reach: number): string {
  const steps = distance(from, to) / (1.7 * reach);
  const edge = (aside: number): readonly Point[] =>
    Array.from({ length: Math.ceil(steps) + 3 }, (_, i) => {
      const tooth = (i % 2 === 0 ? -0.32 : 0.32) + 0.1 * Math.sin(2.3 * i);
      return shifted(along({ from, to }, i / steps), rightOf(to, from), reach * (tooth + aside));
    });
  return outline([...edge(-0.55), ...edge(0.55).toReversed()]);
}

function shorePath(place: Place): string {
  const { x, y, halfWidth, halfHeight, shape } = place;
  const count = 2 * Math.round(Math.max(9, (halfWidth + halfHeight) / 4));
  return outline(
    Array.from({ length: count }, (_, i) => {
      const angle = (2 * Math.PI * i) / count;
      const out = shoreOf(place) * (i % 2 === 0 ? 0.6 : 1);
      const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
      const square = shape === 'box' ? Math.max(Math.abs(cos), Math.abs(sin)) : 1;
      return { x: x + (cos / square) * (halfWidth + out), y: y + (sin / square) * (halfHeight + out) };
    }),
  );
}

function bridgePath({ points, halfWidth }: Bridge): string {
  const bank = (side: 0 | 1): readonly Point[] =>
    points.map((point, i) => {
      const out = halfWidth * (i % 2 === side ? 1 : 0.65);
      return shifted(point, rightOf(points[i - 1] ?? point, points[i + 1] ?? point), side === 0 ? out : -out);
    });
  return outline([...bank(0), ...bank(1).toReversed()]);
}
