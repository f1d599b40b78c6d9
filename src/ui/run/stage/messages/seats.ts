/**
 * Finds a stretch of its route for each message's label, along which the label can travel without covering anything. A
 * label keeps its seat until its message arrives, so nothing is placed between events and nothing jumps. If the round
 * on screen needs the seat of an older label, that label becomes a dot.
 */
import type { Box, Point, Size } from '#base/geometry.ts';
import { boxAt, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { distance, pointOn, rightOf, type Route } from '#ui/run/stage/geometry/route.ts';

export interface SeatRequest {
  /** It changes whenever the label's text or route does. */
  readonly id: string;
  readonly route: Route;
  /** The forms of the label, from best to smallest. */
  readonly sizes: readonly Size[];
  /** The fraction of the route at which the message stops. It is null if the message keeps moving. */
  readonly stop: number | null;
  /** How far the message has already come, from 0 to 1. */
  readonly progress: number;
  /** When there are many messages, those with the same value share one label. */
  readonly kind: string;
  /** The message is no part of the round on screen, so it gets only the room that is left. */
  readonly isBackground: boolean;
  /** If one event sent several messages along this route, their labels keep the order in which they will arrive. */
  readonly batch?: { readonly id: string; readonly place: number };
}

/** The label travels from `at - reach` to `at + reach`, which are fractions of the route. */
export interface Seat {
  readonly at: number;
  readonly reach: number;
  readonly shift: Point;
  /** An index into the request's sizes. */
  readonly form: number;
}

/** Null means that the message is a dot. */
export type Seats = ReadonlyMap<string, Seat | null>;

/** With more messages than this, equal ones share a label. */
export const UNSHARED = 6;
const MAX_LABELS = 10;
const MARGIN = 3;
const ARROWHEAD: Size = { width: 14, height: 14 };
const OFFSETS = [0, -0.07, 0.07, -0.14, 0.14, -0.21, 0.21, -0.28, 0.28, -0.35, 0.35];
/** The first label of a batch leaves room behind it. */
const BATCH_HEAD = 0.64;
const REACHES = [0.06, 0.12, 0.18, 0.24];
/** The longest part of a label's way that one box covers. */
const STRIDE = 16;

export function positionOf(route: Route, { at, reach, shift }: Seat, progress: number): Point {
  const { x, y } = pointOn(route, at + (2 * progress - 1) * reach);
  return { x: x + shift.x, y: y + shift.y };
}

/**
 * The round's own messages are served first, and otherwise earlier requests. Those in `previous` stay as they were, unless
 * something has appeared in their way. A new label avoids the round's arrowheads and older labels if it can.
 */
export function seatLabels(
  requests: readonly SeatRequest[],
  previous: Seats,
  obstacles: readonly Box[],
  area: Box,
): Seats {
  const seats = new Map<string, Seat | null>();
  const ways = new Map<SeatRequest, readonly Box[]>();
  const fits = (request: SeatRequest, seat: Seat, boxes: readonly Box[], progress = 0): boolean =>
    wayOf(request, seat, progress).every((box) => isFree(box, boxes, area));
  const take = (request: SeatRequest, seat: Seat, progress = 0): boolean => {
    if (!fits(request, seat, obstacles, progress)) return false;
    const others = [...ways].flatMap(([other, boxes]) => (other === request ? [] : boxes));
    if (!fits(request, seat, others, progress)) return false;
    seats.set(request.id, seat);
    ways.set(request, wayOf(request, seat, progress));
    return true;
  };
  // A label whose way has been blocked stops where it is.
  const keep = (request: SeatRequest, seat: Seat): boolean =>
    take(request, seat, request.progress) ||
    take(request, { ...seat, at: seat.at + (2 * request.progress - 1) * seat.reach, reach: 0 });
  const current = requests.filter(({ isBackground }) => !isBackground);
  const background = requests.filter(({ isBackground }) => isBackground);
  const heads = current.filter(({ stop }) => stop === null).map(({ route }) => boxAt(route.to, ARROWHEAD));
  const older = background.flatMap((request) => {
    const seat = previous.get(request.id);
    return seat ? wayOf(request, seat, request.progress) : [];
  });
  const isCrowded = requests.length > UNSHARED;
  const hasRoom = ({ isBackground }: SeatRequest): boolean => ways.size < (isBackground ? UNSHARED : MAX_LABELS);
  const place = (request: SeatRequest, form: number): boolean => {
    const taken = [...obstacles, ...[...ways.values()].flat()];
    const candidates = candidatesOf(request, form).filter((seat) => keepsOrder(request, seat, [...ways.keys()], seats));
    const find = (avoided: readonly Box[]): Seat | undefined =>
      candidates.find((seat) => fits(request, seat, avoided) && fits(request, seat, taken));
    const first = find(request.isBackground && isCrowded ? heads : []);
    const best = first && (find([...heads, ...older]) ?? find(heads) ?? first);
    return best !== undefined && take(request, best);
  };
  let attempts = 3 * MAX_LABELS;
  for (const group of [current, background]) {
    for (const request of group) {
      const seat = previous.get(request.id);
      if (seat === undefined || (seat !== null && hasRoom(request) && keep(request, seat))) continue;
      if (seat === null || request.isBackground) seats.set(request.id, null);
    }
    const shares = group === current ? current.length > UNSHARED : isCrowded;
    for (const request of group.filter(({ id }) => !seats.has(id))) {
      const isShared = shares && [...ways.keys()].some(({ kind }) => kind === request.kind);
      const isWanted = !isShared && hasRoom(request) && attempts-- > 0;
      if (!isWanted || !request.sizes.some((_, form) => place(request, form))) seats.set(request.id, null);
    }
  }
  // All labels have a place before any of them gets room to move.
  const moving = [...ways.keys()].filter(({ id, stop }) => stop === null && !previous.has(id));
  for (const reach of REACHES)
    for (const request of moving) {
      const seat = { ...seats.get(request.id)!, reach };
      if (Math.abs(seat.at - 0.5) + reach < 0.42 && fits(request, seat, heads)) take(request, seat);
    }
  return seats;
}

function keepsOrder({ batch }: SeatRequest, { at }: Seat, seated: readonly SeatRequest[], seats: Seats): boolean {
  if (batch === undefined) return true;
  return seated.every((other) => {
    if (other.batch?.id !== batch.id) return true;
    const lead = at - seats.get(other.id)!.at;
    return batch.place < other.batch.place ? lead > 0 : lead < 0;
  });
}

/** A label lies on its route if it can, and otherwise just touches it. */
function candidatesOf({ route, sizes, stop, batch }: SeatRequest, form: number): readonly Seat[] {
  const wanted = Math.max(0.3, Math.min(0.7, stop ?? (batch?.place === 0 ? BATCH_HEAD : 0.5)));
  const fractions = OFFSETS.map((offset) => wanted + offset).filter((at) => at > 0.1 && at < 0.9);
  const right = rightOf(route.from, route.to);
  const { width, height } = sizes[form]!;
  const edge = Math.min(width / Math.abs(2 * right.x), height / Math.abs(2 * right.y));
  return [0, 0.5, -0.5, 0.95, -0.95].flatMap((side) =>
    fractions.map((at) => ({ at, reach: 0, form, shift: { x: right.x * edge * side, y: right.y * edge * side } })),
  );
}

/** Returns boxes around the area that a label will still pass through on its way to the receiver. */
function wayOf({ route, sizes }: SeatRequest, seat: Seat, progress: number): readonly Box[] {
  const { width, height } = sizes[seat.form]!;
  const steps = Math.max(1, Math.ceil((2 * seat.reach * distance(route.from, route.to)) / STRIDE));
  return Array.from({ length: steps }, (_, step) => step)
    .filter((step) => (step + 1) / steps >= progress)
    .map((step) => {
      const [a, b] = [positionOf(route, seat, step / steps), positionOf(route, seat, (step + 1) / steps)];
      return boxAt(
        { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
        { width: width + Math.abs(a.x - b.x) + MARGIN, height: height + Math.abs(a.y - b.y) + MARGIN },
      );
    });
}

/** Remembers the seats from one event to the next, as long as the run moves forward on the same layout. */
export class Seating {
  private seats: Seats = new Map();
  private layout: unknown;
  private cursor = 0;

  forget(): void {
    this.seats = new Map();
  }

  /** A dot stays a dot, so that labels do not flicker. Only the round's own messages try again when the run rests. */
  update(
    requests: readonly SeatRequest[],
    obstacles: readonly Box[],
    area: Box,
    { layout, cursor, isPlaying }: { readonly layout: unknown; readonly cursor: number; readonly isPlaying: boolean },
  ): Seats {
    const kept = layout === this.layout && cursor >= this.cursor ? [...this.seats] : [];
    const retried = new Set(isPlaying ? [] : requests.filter(({ isBackground }) => !isBackground).map(({ id }) => id));
    const previous = new Map(kept.filter(([id, seat]) => seat !== null || !retried.has(id)));
    this.seats = seatLabels(requests, previous, obstacles, area);
    this.layout = layout;
    this.cursor = cursor;
    return this.seats;
  }
}
