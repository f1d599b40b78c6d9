/** The box of a site. It is dashed while all its servers are down, and torn while it is cut off. */
import type { Box, Point } from '#base/geometry.ts';
import { joinPhrases } from '#base/prose.ts';
import { zoneName } from '#model/choice.ts';
import type { Cursor } from '#ui/run/stage/arrangement.ts';
import { along } from '#ui/run/stage/geometry/lane.ts';
import { distance, rightOf, shifted } from '#ui/run/stage/geometry/route.ts';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import type { SiteBox } from './layout.ts';
import styles from './sites.module.css';
import { siteStrings } from './strings/en.ts';

interface Props extends Cursor {
  readonly box: SiteBox;
  readonly servers: number;
  readonly isDown: boolean;
  readonly isTorn: boolean;
}

export const keyOfSite = (site: string): string => keyOf({ type: 'node', node: zoneName(site) });

export function SiteMark({ box, servers, isDown, isTorn, selected, tabbable }: Props) {
  const strings = useStrings(siteStrings);
  const { state } = useStrings(stageStrings);
  const { name, left, top, right, bottom, title } = box;
  const key = keyOfSite(name);
  const phrases = [title.text, name, strings.site(servers), isDown ? state.down : '', isTorn ? strings.cutOff : ''];
  return (
    <g
      className={styles.site}
      data-key={key}
      data-down={isDown || undefined}
      data-torn={isTorn || undefined}
      role="button"
      tabIndex={tabbable === key ? 0 : -1}
      aria-label={joinPhrases([...new Set(phrases)].filter(Boolean))}
      aria-pressed={selected === key}
      aria-haspopup="menu"
    >
      {isTorn ? (
        <path d={tornOutline(box, title.fontSize / 3.2)} />
      ) : (
        <rect x={left} y={top} width={right - left} height={bottom - top} rx={title.fontSize} />
      )}
      <text x={title.left} y={(title.top + title.bottom) / 2} fontSize={title.fontSize}>
        {title.text}
      </text>
    </g>
  );
}

/** The teeth point outwards, and are five times as wide as they are high. */
function tornOutline({ left, top, right, bottom }: Box, toothHeight: number): string {
  const corners: readonly Point[] = [
    { x: left, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
  ];
  const points = corners.flatMap((from, index) => {
    const to = corners[(index + 1) % corners.length]!;
    const steps = 2 * Math.ceil(distance(from, to) / (5 * toothHeight));
    return Array.from({ length: steps }, (_, step) =>
      shifted(along({ from, to }, step / steps), rightOf(to, from), (step % 2) * toothHeight),
    );
  });
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}Z`;
}
