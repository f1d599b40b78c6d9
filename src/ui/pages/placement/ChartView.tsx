/** The chart of one scheme, with a tooltip that shows the load of the server under the pointer. */
import { useEffect, useMemo, useRef, useState, type RefObject } from 'react';
import { useStore } from 'zustand';
import { placement, select } from '#app/tool-pages/placement/placement-store.ts';
import type { Point } from '#base/geometry.ts';
import { withLabel } from '#base/prose.ts';
import { rosterOf } from '#placement/lab/plan.ts';
import type { Answer, PlacementStats } from '#placement/lab/stats.ts';
import { useReducedMotion } from '#ui/run/stage/motion.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { PlacementChart } from './chart.ts';
import styles from './placement.module.css';
import { badgeOf } from './results.ts';
import { placementViewStrings, type PlacementViewStrings } from './strings/en.ts';

export function ChartView({
  name,
  stats,
  answer,
  index,
}: {
  readonly name: string;
  readonly stats: PlacementStats;
  readonly answer: Answer;
  readonly index: number;
}) {
  const strings = useStrings(placementViewStrings);
  const root = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const roster = useMemo(() => rosterOf(answer.question.plan), [answer]);
  const pointed = useChart({ root, canvas }, { stats, answer, index, roster });
  return (
    <div ref={root} className={styles.chart}>
      <canvas
        ref={canvas}
        className={styles.canvas}
        role="img"
        aria-label={strings.picture(name, shapeText(stats, strings), stats.members.length, stats.owners.length)}
      />
      <Badge stats={stats} />
      {pointed !== null && <Tip stats={stats} place={pointed.place} spot={pointed.spot} id={roster[pointed.place]!} />}
    </div>
  );
}

function Badge({ stats }: { readonly stats: PlacementStats }) {
  const badge = badgeOf(stats, useStrings(placementViewStrings));
  if (badge === null) return null;
  return (
    <p className={styles.badge} data-shape={stats.figure.shape}>
      <b>{badge[0]}</b>
      <span>{badge[1]}</span>
    </p>
  );
}

interface Shown {
  readonly stats: PlacementStats;
  readonly answer: Answer;
  readonly index: number;
  readonly roster: readonly string[];
}

interface Elements {
  readonly root: RefObject<HTMLElement | null>;
  readonly canvas: RefObject<HTMLCanvasElement | null>;
}

interface Pointed {
  readonly place: number;
  readonly spot: Point;
}

/** Draws the statistics on the canvas whenever they change. Returns the server under the pointer. */
function useChart({ root, canvas }: Elements, { stats, answer, index, roster }: Shown): Pointed | null {
  const still = useReducedMotion();
  const selected = useStore(placement, (state) => state.selected);
  const lit = useStore(placement, (state) => state.lit);
  const chart = useRef<PlacementChart | null>(null);
  const before = useRef<Answer | null>(null);
  const [pointed, setPointed] = useState<Pointed | null>(null);
  const known = useRef(roster);
  useEffect(() => {
    known.current = roster;
  });
  useEffect(() => {
    chart.current = new PlacementChart(root.current!, canvas.current!, {
      tapped: (place) => select(known.current[place] ?? null),
      pointed: (at) => setPointed(at !== null && at.place >= 0 ? at : null),
    });
    return () => {
      chart.current?.end();
      chart.current = null;
      before.current = null;
    };
  }, [root, canvas]);
  useEffect(() => {
    const travels = before.current !== null && follows(before.current, answer, index);
    chart.current?.show(
      stats,
      {
        selected: selected === null ? -1 : roster.indexOf(selected),
        lit,
        moving: !still,
      },
      travels,
    );
    before.current = answer;
  }, [stats, answer, index, roster, selected, lit, still]);
  return pointed;
}

function shapeText({ figure }: PlacementStats, { shapes }: PlacementViewStrings): string {
  switch (figure.shape) {
    case 'ring':
      return shapes.ring(figure.positions.length);
    case 'slots':
      return shapes.slots(figure.owners.length);
    case 'ranges':
      return shapes.ranges(figure.owners.length);
    case 'scores':
      return shapes.scores;
  }
}

/** Returns true if `is` shows the same plan one change later, in which case the moving keys are animated. */
function follows(was: Answer, is: Answer, index: number): boolean {
  const [a, b] = [was.question, is.question];
  return (
    b.at === a.at + 1 &&
    a.plan.members === b.plan.members &&
    a.plan.keys === b.plan.keys &&
    a.plan.panes[index] === b.plan.panes[index]
  );
}

function Tip({
  stats,
  place,
  spot,
  id,
}: {
  readonly stats: PlacementStats;
  readonly place: number;
  readonly spot: Point;
  readonly id: string;
}) {
  const strings = useStrings(placementViewStrings);
  const index = stats.places.indexOf(place);
  if (index < 0) return null;
  return (
    <div className={styles.tip} style={{ left: spot.x, top: spot.y }}>
      {withLabel(id, strings.selected.load(stats.stored.loads[index]!, stats.balance.loads[index]!))}
    </div>
  );
}
