/**
 * The timeline of one transaction: each node's states, locks and forced writes, and the line that marks the decision.
 * The main picture gives every phase room for its name. With the legend, the axis is true to scale and has a ruler.
 */
import { scaleLinear, type ScaleLinear } from 'd3';
import { Fragment, useRef, useState } from 'react';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import type { Millis } from '#model/protocol.ts';
import type { LaneMark, LanesPanel } from '#model/panels/panels.ts';
import { sitesIn } from '#model/sites.ts';
import { LOSS_WEIGHT } from '#ui/run/panels/reveal.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { useOtherPanel } from '#ui/run/panels/use-other-panel.ts';
import { useNow } from '#ui/run/now.ts';
import { Concluded } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { widthOfRowNames } from '#ui/run/panels/kinds/parts/row-names.ts';
import { SITE_HEADING_PX, SiteHeading } from '#ui/run/panels/kinds/parts/SiteHeading.tsx';
import { RowName } from '#ui/run/panels/kinds/parts/RowName.tsx';
import { bySide, type Sided } from '#app/run/sides.ts';
import { Tear } from '#ui/run/panels/kinds/parts/Tear.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { usePanelBeforeRound, usePanels } from '#ui/run/panels/use-panels.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { useSmallWindow } from '#ui/run/use-layout.ts';
import { conclusionOf } from './conclusion.ts';
import { LaneMarks, type Scale } from './LaneItems.tsx';
import styles from './Lanes.module.css';
import { LanesLegend } from './LanesLegend.tsx';
import { endOf, fitStack, heightOf, layoutLanes, lengthOf, phaseAxis, rivalsOf, roomOnRuler } from './layout.ts';

/** The height above the lanes for the decision's label and the ruler, in px. */
const HEAD_PX = 38;
/** The same without a ruler. */
const LOW_HEAD_PX = 16;
/** With less height than this per lane, the picture is low. */
const LANE_PX = 58;
/** The width of the names, in a usual picture and in a low one. */
const NAMES_PX = { usual: 90, low: 44 } as const;
const INSET = 2;
/** The shortest range shown, so that a new transaction has room to grow and the ruler's labels differ. */
const SHORTEST_MS: Millis = 40;

/** The marks of things that went wrong. Log records and votes are details. */
const INCIDENTS: ReadonlySet<LaneMark['kind']> = new Set(['lost', 'heuristic', 'damage']);

interface Props {
  readonly panel: LanesPanel;
  /** Shows the legend. */
  readonly explained: boolean;
  readonly isMain: boolean;
}

export function Lanes({ panel, explained, isMain }: Props) {
  const { lanes: strings } = useStrings(kindStrings);
  const detailed = explained || !isMain;
  const companions = usePanels().filter(
    (one): one is LanesPanel => isMain && one.type === 'lanes' && !!one.isCompanion,
  );
  const room = useRef<HTMLDivElement>(null);
  const stack = fitStack(panel, companions, useSize(room)?.height ?? 0);
  const isStacked = stack.length > 1;
  const tip = useTip();
  return (
    <div className={styles.panel} data-main={isMain || undefined} {...tip.handlers}>
      <div ref={room} className={styles.room} />
      {stack.map((one, index) => (
        <Fragment key={index}>
          {one.identity && (
            <h2 key={one.title} className={styles.heading} title={one.title}>
              <b style={{ color: epochColour(one.identity.epoch) }}>{one.identity.name}</b> · {one.identity.command}
            </h2>
          )}
          <Figure panel={one} rivals={rivalsOf(one, stack)} {...{ detailed, isMain, isStacked }} />
        </Fragment>
      ))}
      <Concluded {...conclusionOf(panel, detailed, strings.headlines)} />
      {explained && <LanesLegend />}
      <LaterTip tip={tip} />
    </div>
  );
}

interface FigureProps extends Omit<Props, 'explained'> {
  readonly detailed: boolean;
  /** It shares the main picture with other transactions. */
  readonly isStacked: boolean;
  readonly rivals: readonly LanesPanel[];
}

function Figure({ panel, rivals, detailed, isMain, isStacked }: FigureProps) {
  const { title, identity, decision } = panel;
  const to = endOf(panel);
  const { world, branch } = useNow();
  const sides = bySide(panel.lanes, isMain ? world.links : {}, sitesIn(world.network));
  // Where room is short, the locks on the stage and in the bars are enough.
  const hasLocks = !useSmallWindow() && !isStacked;
  const lanes = sides.map(({ row }) => ({
    ...row,
    locks: row.locks.filter(({ state }) => detailed || (hasLocks && state === 'held')),
    marks: row.marks.filter(({ kind }) => detailed || INCIDENTS.has(kind)),
  }));
  const before = usePanelBeforeRound(panel, isMain);
  const frame = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(frame) ?? { width: 300, height: 0 };
  const headingsHeight = sides.filter(({ site }) => site).length * SITE_HEADING_PX;
  const isLow = !detailed && (isStacked || height < HEAD_PX + lanes.length * LANE_PX + headingsHeight);
  const head = detailed ? HEAD_PX : isStacked && decision === null ? 0 : LOW_HEAD_PX;
  const headings = sides.map(({ site }) => (site && !isLow ? SITE_HEADING_PX : 0));
  const places = layoutLanes(lanes, to, isMain ? height - head : lanes.length * LANE_PX + headingsHeight, headings);
  const minHeight = isMain ? head + heightOf(layoutLanes(lanes, to, 0)) : head + heightOf(places);
  const style = {
    minHeight: `max(${minHeight}px, ${head}px + ${lanes.length} * var(--low-row, 0px))`,
    flex: `${lanes.length} 1 ${head}px`,
    '--names': `${widthOfRowNames(branch.scenario.servers, isLow, isLow ? NAMES_PX.low : NAMES_PX.usual)}px`,
    '--transaction': identity && epochColour(identity.epoch),
  };
  return (
    <figure className={styles.figure} style={style} aria-label={title} data-low={isLow || undefined} data-facts>
      {lanes.map(({ node, role, tone, marks }, index) => {
        const { top, bar, barHeight } = places[index]!;
        return (
          <div
            key={node}
            className={styles.name}
            style={{ top: head + top + bar, height: barHeight }}
            data-weight={marks.some(({ kind }) => kind === 'lost' || kind === 'damage') ? LOSS_WEIGHT : undefined}
          >
            <RowName node={node} tone={tone} epoch={null}>
              {role}
            </RowName>
          </div>
        );
      })}
      <div ref={frame} className={styles.frame}>
        <Chart {...{ rivals, before, places, head, width, detailed }} panel={{ ...panel, lanes, to }} />
      </div>
      {sides.map(({ isTorn, site }, index) => (
        <Divider key={index} {...{ isTorn, site }} top={head + places[index]!.top} />
      ))}
    </figure>
  );
}

/** What separates a lane from the one above it: a tear, the heading of its site, both or neither. */
function Divider({ isTorn, site, top }: Omit<Sided<unknown>, 'row'> & { readonly top: number }) {
  if (!isTorn && site === undefined) return null;
  return (
    <div className={styles.divider} style={{ top: top - (isTorn ? 4 : 1) }}>
      {isTorn && <Tear />}
      {site && <SiteHeading site={site} />}
    </div>
  );
}

interface ChartProps {
  readonly panel: LanesPanel;
  readonly rivals: readonly LanesPanel[];
  /** The same panel before the current round. */
  readonly before: LanesPanel | undefined;
  /** The height above the lanes. */
  readonly head: number;
  readonly places: ReturnType<typeof layoutLanes>;
  readonly width: number;
  readonly detailed: boolean;
}

function Chart({ panel, rivals, before, head, places, width, detailed }: ChartProps) {
  const { lanes, decision, to } = panel;
  // Until there is a decision, the line marks the first crash.
  const crashes = lanes.flatMap(({ spans }) => spans.flatMap((span) => (span.kind === 'down' ? [span.from] : [])));
  const lineAt = decision?.at ?? (crashes.length === 0 ? null : Math.min(...crashes));
  // Rivals and compared runs share an axis that has room for all their phases.
  const charts = [panel, ...rivals, useOtherPanel(panel)].filter((chart) => chart !== undefined);
  const range = {
    from: Math.min(...charts.map(({ from }) => from)),
    to: Math.max(...charts.map(endOf)),
    lanes: charts.flatMap((chart) => chart.lanes),
  };
  const axis = detailed
    ? { times: [range.from, Math.max(range.from + SHORTEST_MS, range.to)], places: [0, width - 2 * INSET] }
    : phaseAxis(range, charts.length === 1 ? lineAt : null, width - 2 * INSET);
  const scale = scaleLinear(
    axis.times,
    axis.places.map((place) => place + INSET),
  );
  const x: Scale = (time) => scale(time ?? (detailed ? to : axis.times.at(-1)!));
  const line = lineAt === null ? null : x(lineAt);
  const { lanes: strings } = useStrings(kindStrings);
  const svg = useRef<SVGSVGElement>(null);
  const height = heightOf(places);
  const [active, setActive] = useState('0:0');
  const onKeyDown = (event: React.KeyboardEvent) => {
    const next = neighbour(svg.current!, event.target as Element, event.key);
    if (next === null) return;
    event.preventDefault();
    event.stopPropagation();
    setActive(next.dataset['item']!);
    next.focus({ preventScroll: true });
    next.scrollIntoView({ block: 'nearest' });
  };
  return (
    <svg
      ref={svg}
      data-subject={panel.subject}
      className={styles.chart}
      width={width}
      height={head + height}
      onKeyDown={onKeyDown}
    >
      {detailed && <Ruler x={scale} width={width} line={line} />}
      <g role="group" aria-description={strings.help}>
        {lanes.map((lane, index) => (
          <LaneMarks
            key={lane.node}
            panelId={panel.id}
            lane={lane}
            number={index}
            place={places[index]!}
            top={head + places[index]!.top}
            to={to}
            x={x}
            width={width}
            before={before?.lanes.find(({ node }) => node === lane.node)}
            active={active}
            line={line}
          />
        ))}
        {decision !== null && <Decision decision={decision} at={x(decision.at)} width={width} height={head + height} />}
      </g>
      {decision === null && line !== null && <path className={styles.crash} d={`M${line} ${head}v${height}`} />}
    </svg>
  );
}

interface RulerProps {
  readonly x: ScaleLinear<number, number>;
  readonly width: number;
  readonly line: number | null;
}

function Ruler({ x, width, line }: RulerProps) {
  const { duration } = useStrings(measureStrings);
  const ticks = x.ticks(Math.max(2, Math.floor(width / 84)));
  const shown = roomOnRuler(
    ticks.map(x),
    ticks.map((tick) => lengthOf(duration(tick))),
    width,
    line,
  );
  return ticks.map((tick, index) => {
    const at = x(tick);
    return (
      <g key={tick} transform={`translate(${at} 0)`} aria-hidden>
        <line className={styles.grid} y1={HEAD_PX - 4} y2={HEAD_PX} />
        {shown[index] === true && (
          <text
            className={styles.tick}
            y={HEAD_PX - 8}
            textAnchor={at < 28 ? 'start' : at > width - 28 ? 'end' : 'middle'}
          >
            {duration(tick)}
          </text>
        )}
      </g>
    );
  });
}

/** The label is drawn above the ruler, on whichever side has room. */
function Decision({
  decision: { at: time, outcome, text },
  at,
  width,
  height,
}: {
  readonly decision: NonNullable<LanesPanel['decision']>;
  readonly at: number;
  readonly width: number;
  readonly height: number;
}) {
  const { lanes: strings } = useStrings(kindStrings);
  const { duration } = useStrings(measureStrings);
  const said = strings.decided(strings.decision[outcome], duration(time), text);
  const room = Math.max(at, width - at) - 12;
  const shown = lengthOf(text) <= room ? text : strings.decision[outcome];
  const left = at + 12 + lengthOf(shown) > width;
  return (
    <g
      className={`${styles.item} ${styles.decision}`}
      data-decided={time}
      data-conclusion
      transform={`translate(${at} 0)`}
      role="img"
      aria-label={said}
      data-tip={said}
      tabIndex={0}
    >
      <line y1={4} y2={height} />
      <path d={left ? 'M0 4L-7 8L0 12Z' : 'M0 4L7 8L0 12Z'} />
      <line className={styles.grip} y1={4} y2={height} />
      <text x={left ? -10 : 10} y={13} textAnchor={left ? 'end' : 'start'}>
        {shown}
      </text>
    </g>
  );
}

/** Returns the next item along a lane, or in the lane above or below. Returns null for other keys and at the ends. */
function neighbour(svg: SVGSVGElement, from: Element, key: string): SVGElement | null {
  const [lane = 0, item = 0] = (from.closest<SVGElement>('[data-item]')?.dataset['item'] ?? '').split(':').map(Number);
  const at = (row: number, index: number) => svg.querySelector<SVGElement>(`[data-item="${row}:${index}"]`);
  const across = (row: number): SVGElement | null => {
    if (row < 0 || svg.querySelector(`[data-lane="${row}"]`) === null) return null;
    for (let index = item; index >= 0; index--) if (at(row, index) !== null) return at(row, index);
    return across(row + Math.sign(row - lane));
  };
  switch (key) {
    case 'ArrowRight':
      return at(lane, item + 1);
    case 'ArrowLeft':
      return at(lane, item - 1);
    case 'ArrowDown':
      return across(lane + 1);
    case 'ArrowUp':
      return across(lane - 1);
    default:
      return null;
  }
}
