/** One bar per server, with a line at its fair share. The followed key's replicas are numbered. */
import { useRef, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { placement, select } from '#app/tool-pages/placement/placement-store.ts';
import { formatNumber } from '#base/english.ts';
import { joinClauses, withRemark } from '#base/prose.ts';
import type { PlacementStats } from '#placement/lab/stats.ts';
import type { Balance } from '#placement/measures.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './charts.module.css';
import { placementViewStrings } from './strings/en.ts';

/** With more servers, or without room, only the highest bar shows its value. */
const MAX_LABELLED = 12;
/** More bars are drawn as one shape, because thousands of elements would slow the page down. */
const MAX_SEPARATE = 128;
const CHARACTER_PX = 6.5;
const LABEL_HEIGHT_PX = 16;

interface Props {
  readonly stats: PlacementStats;
  readonly balance: Balance;
  /** The part of each load that the server has as the owner. */
  readonly solid: Float64Array;
  /** The load at the top of the chart. */
  readonly most: number;
}

export function LoadBars(props: Props) {
  return props.stats.members.length > MAX_SEPARATE ? <JoinedBars {...props} /> : <SeparateBars {...props} />;
}

function JoinedBars({ stats: { members }, balance: { loads, targets }, solid, most }: Props) {
  const highest = loads.indexOf(Math.max(...loads));
  const label = useStrings(placementViewStrings).charts.bar(members[highest]!.id, loads[highest]!);
  const outline = (values: Float64Array): string => `M0 0${Array.from(values, (value) => `V${-value}h1`).join('')}V0`;
  const selectAt = ({ clientX, currentTarget }: MouseEvent): void => {
    const { x, width } = currentTarget.getBoundingClientRect();
    select(members[Math.floor(((clientX - x) / width) * members.length)]?.id ?? null);
  };
  return (
    <div className={styles.joined} role="img" aria-label={label} onClick={selectAt}>
      <svg viewBox={`0 ${-most} ${members.length} ${most}`} preserveAspectRatio="none">
        <path d={outline(loads)} opacity={0.32} />
        <path d={outline(solid)} />
        <path
          d={outline(targets)}
          fill="none"
          stroke="var(--ink)"
          strokeDasharray="3 3"
          vectorEffect="non-scaling-stroke"
        />
      </svg>
      <b
        style={{
          left: `clamp(36px, ${(100 * highest) / members.length}%, 100% - 36px)`,
          bottom: `${(100 * loads[highest]!) / most}%`,
        }}
      >
        {label}
      </b>
    </div>
  );
}

function SeparateBars({ stats: { members, places, followed }, balance: { loads, targets }, solid, most }: Props) {
  const { down } = useStrings(placementViewStrings).members;
  const { bar } = useStrings(placementViewStrings).charts;
  const selected = useStore(placement, (state) => state.selected);
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root) ?? { width: 0, height: 0 };
  const characters = size.width / members.length / CHARACTER_PX;
  const highest = loads.indexOf(Math.max(...loads));
  const showsValues = members.length <= MAX_LABELLED && characters >= formatNumber(loads[highest]!).length;
  const height = (load: number) => ({ height: `${(100 * load) / most}%` });
  const labelPosition = (load: number, target: number) => {
    const crossesLine = load < target && ((target - load) / most) * size.height < LABEL_HEIGHT_PX;
    return { bottom: height(crossesLine ? target : load).height };
  };
  const labels = members.map(({ id, up }, i) => bar(up ? id : withRemark(id, down), loads[i]!));
  return (
    <div
      ref={root}
      className={styles.bars}
      role="img"
      aria-label={members.length > MAX_LABELLED ? labels[highest] : joinClauses(labels)}
    >
      {members.map(({ id, up }, i) => (
        <div
          key={id}
          title={labels[i]}
          style={{ color: memberColour(places[i]!) }}
          data-down={!up}
          data-selected={id === selected}
          onClick={() => select(id)}
        >
          <i className={styles.stored} style={height(loads[i]!)} />
          {up && <i className={styles.owned} style={height(solid[i]!)} />}
          {up && <i className={styles.fair} style={height(targets[i]!)} />}
          {(showsValues || i === highest) && (
            <span className={styles.value} style={labelPosition(loads[i]!, targets[i]!)} data-highest={i === highest}>
              {up ? formatNumber(loads[i]!) : down}
            </span>
          )}
          {followed?.replicas.includes(places[i]!) && <b>{followed.replicas.indexOf(places[i]!) + 1}</b>}
          {characters >= 2.5 && (
            <span className={styles.name}>
              {id.length <= Math.max(3, characters - 0.5)
                ? id
                : `…${id.slice(-Math.max(1, Math.floor(characters) - 2))}`}
            </span>
          )}
        </div>
      ))}
    </div>
  );
}
