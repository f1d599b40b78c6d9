/**
 * Drawing with a pointer: from node to node, along a link, or a stroke over the empty stage. A press that does not move stays a click;
 * Escape and a lost pointer cancel. What a drawing means is decided in stroke.ts, what it does is one choice.
 */
import { useCallback, useEffect, useRef, useState, type PointerEvent, type MouseEvent } from 'react';
import { momentOf } from '#app/state.ts';
import type { Choice } from '#model/choice.ts';
import { endsOf, type World } from '#model/world.ts';
import { magnificationOf } from '#ui/shared/drawing/magnification.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import type { Place, Point } from '#ui/run/stage/geometry/lane.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import { targetOfKey } from './stops.ts';
import type { dragMeaning, Stroke, strokeMeaning } from './stroke.ts';

export type Draft =
  | {
      readonly type: 'drag';
      readonly from: Place;
      readonly to: Place | null;
      readonly at: Point;
      readonly mends: boolean;
      /** Along a link: only messages in this direction are meant. */
      readonly oneWay: boolean;
    }
  | { readonly type: 'stroke'; readonly points: readonly Point[]; readonly meaning: Stroke | null };

interface Meanings {
  readonly dragMeaning: typeof dragMeaning;
  readonly strokeMeaning: typeof strokeMeaning;
}

/** Fetched at the first press: until they are there, a drawing does not say yet what it would do. */
let meanings: Meanings | null = null;
const fetched = async (): Promise<Meanings> => (meanings ??= await import('./stroke.ts'));

/** A press becomes a drawing when it has moved so far, px. */
const THRESHOLD = { mouse: 5, touch: 11 } as const;
/** A stroke takes a point at least this far from the last, px. */
const GRAIN = 4;

type Ends = readonly [Place, Place];

interface Press {
  readonly pointer: number;
  readonly at: Point;
  readonly from: Place | null;
  /** The ends of the link on which it began. */
  readonly link: Ends | null;
}

export interface Drawing {
  readonly draft: Draft | null;
  readonly handlers: Partial<{
    readonly onPointerDown: (event: PointerEvent<SVGSVGElement>) => void;
    readonly onPointerMove: (event: PointerEvent<SVGSVGElement>) => void;
    readonly onPointerUp: () => void;
    readonly onPointerCancel: () => void;
    readonly onClickCapture: (event: MouseEvent) => void;
  }>;
  readonly cancel: () => void;
}

export function useDraw(layout: Layout | null): Drawing {
  const lab = useLab();
  const [draft, show] = useState<Draft | null>(null);
  // Several events may come before the next picture: each goes on from the last one, not from what is shown.
  const latest = useRef<Draft | null>(null);
  const setDraft = useCallback((changed: Draft | null) => {
    latest.current = changed;
    show(changed);
  }, []);
  const press = useRef<Press | null>(null);
  const drawn = useRef(false);
  const cancel = useCallback(() => {
    press.current = null;
    setDraft(null);
  }, [setDraft]);
  useEscape(draft !== null, cancel);
  const links = () => momentOf(lab.store.getState()).world.links;
  return {
    draft,
    cancel,
    handlers: {
      onPointerDown: (event) => {
        drawn.current = false;
        press.current = null;
        if (layout === null || event.button !== 0 || !event.isPrimary || event.ctrlKey) return;
        const target = targetOfKey((event.target as Element).closest<SVGElement>('[data-key]')?.dataset['key']);
        press.current = {
          pointer: event.pointerId,
          at: pointOf(event),
          from: target.type === 'node' ? (layout.places[target.node] ?? null) : null,
          link:
            target.type === 'link' ? (endsOf(target.link).map((id) => layout.places[id]!) as unknown as Ends) : null,
        };
        void fetched();
      },
      onPointerMove: (event) => {
        const { current } = press;
        if (current === null || current.pointer !== event.pointerId) return;
        const trail = trailOf(event);
        const at = trail.at(-1)!;
        const threshold = event.pointerType === 'mouse' ? THRESHOLD.mouse : THRESHOLD.touch;
        if (latest.current === null && Math.hypot(at.x - current.at.x, at.y - current.at.y) < threshold) return;
        if (latest.current === null) event.currentTarget.setPointerCapture(event.pointerId);
        drawn.current = true;
        const to = (was: Draft | null, point: Point): Draft => drawnTo(point, was, current, layout!, links());
        setDraft(trail.reduce<Draft | null>(to, latest.current));
      },
      onPointerUp: () => {
        press.current = null;
        const { current: drawing } = latest;
        if (drawing === null) return;
        setDraft(null);
        void fetched().then((means) => {
          const choice = meaningOf(drawing, means, layout!, links());
          if (choice !== undefined) void lab.choose(choice);
        });
      },
      onPointerCancel: cancel,
      onClickCapture: (event) => {
        if (drawn.current) event.stopPropagation();
        drawn.current = false;
      },
    },
  };
}

/** The drawing, one point on. */
function drawnTo(at: Point, was: Draft | null, press: Press, layout: Layout, links: World['links']): Draft {
  const drag = (from: Place, to: Place | null, oneWay: boolean): Draft => {
    const mends = to !== null && meanings?.dragMeaning(from.id, to.id, links, oneWay).type === 'mend';
    return { type: 'drag', from, to, at, mends, oneWay };
  };
  const { from, link } = press;
  if (from !== null) return drag(from, placeAt(layout, at, from.id), false);
  const slide = link === null || was?.type === 'stroke' ? null : slideAlong(link, press.at, at);
  if (slide !== null) return drag(...slide, true);
  const points = was?.type === 'stroke' ? was.points : [press.at];
  const last = points.at(-1)!;
  if (was !== null && Math.hypot(at.x - last.x, at.y - last.y) < GRAIN) return was;
  const longer = [...points, at];
  return { type: 'stroke', points: longer, meaning: meanings?.strokeMeaning(longer, layout.servers, links) ?? null };
}

/** From here on a slide along a link means its direction, px. */
const SLIDE = 24;

/** The end that a pointer leaves and the one that it goes to, null while it may still be a click; null: it leaves the link. */
export function slideAlong([a, b]: Ends, from: Point, to: Point): readonly [from: Place, to: Place | null] | null {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [x, y] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const ahead = dx * x + dy * y;
  if (Math.abs(dx * y - dy * x) > Math.max(14, Math.abs(ahead) / 2)) return null;
  const [left, wanted] = ahead < 0 ? [b, a] : [a, b];
  return [left, Math.abs(ahead) < SLIDE ? null : wanted];
}

function meaningOf(draft: Draft, means: Meanings, { servers }: Layout, links: World['links']): Choice | undefined {
  if (draft.type === 'stroke') return means.strokeMeaning(draft.points, servers, links)?.choice;
  return draft.to === null ? undefined : means.dragMeaning(draft.from.id, draft.to.id, links, draft.oneWay);
}

function useEscape(active: boolean, cancel: () => void): void {
  useEffect(() => {
    if (!active) return;
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      cancel();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [active, cancel]);
}

function pointOf(event: PointerEvent<SVGSVGElement>): Point {
  return pointsOf(event, [event])[0]!;
}

/** Where the pointer has been since the last event: a slow page gets many moves at once. */
function trailOf(event: PointerEvent<SVGSVGElement>): readonly Point[] {
  const moves = event.nativeEvent.getCoalescedEvents();
  return pointsOf(event, moves.length === 0 ? [event] : moves);
}

function pointsOf(
  { currentTarget }: PointerEvent<SVGSVGElement>,
  moves: readonly { readonly clientX: number; readonly clientY: number }[],
): readonly Point[] {
  const { left, top } = currentTarget.getBoundingClientRect();
  const scale = magnificationOf(currentTarget);
  return moves.map(({ clientX, clientY }) => ({ x: (clientX - left) / scale, y: (clientY - top) / scale }));
}

/** The node under a point, with some grace for fingers. */
function placeAt({ places }: Layout, { x, y }: Point, except: string): Place | null {
  return (
    Object.values(places).find(
      (place) =>
        place.id !== except &&
        Math.abs(x - place.x) < place.halfWidth + 12 &&
        Math.abs(y - place.y) < place.halfHeight + 12,
    ) ?? null
  );
}
