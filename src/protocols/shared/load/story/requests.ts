/** The requests of a stepped run, from their clients' notes and states. */
import { valuesOf } from '#base/sorted-map.ts';
import type { EndOfRun } from '#model/story/conclusion.ts';
import type { RequestOutcome } from '#model/load/load.ts';
import type { Millis, OpId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { notesIn } from '#protocols/shared/kit/story/find-notes.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';
import type { GeneratorNoteParams, GeneratorState, OpenRequest } from '#protocols/shared/load/node/generator-state.ts';

/** A request is held up if it has been open for this long, and for longer than the slowest success. */
const LONG_WAIT_MS = 1_000;

export interface Requests {
  readonly begun: number;
  readonly ended: readonly GeneratorNoteParams['load-ends'][];
  readonly open: readonly OpenRequest[];
  /** The requests that are no longer open, in all and by outcome. */
  readonly total: number;
  readonly counts: Record<RequestOutcome, number>;
  /** Of the successful requests, in ascending order. */
  readonly latencies: readonly Millis[];
  readonly heldUp: number;
}

function generatorsIn({ nodes }: World): readonly GeneratorState[] {
  const states = Object.values(nodes).map(({ state }) => state as GeneratorState | null);
  return states.flatMap((state) => (state?.kind === 'client' ? [state] : []));
}

const openIn = (world: World): readonly OpenRequest[] => generatorsIn(world).flatMap(({ open }) => valuesOf(open));

/** Whether the client will send further requests of its own accord. */
export const hasLoad = ({ nextArrival, schedule }: GeneratorState): boolean =>
  schedule.loop === 'closed' ? schedule.users > 0 : nextArrival !== null;

export const isUnderLoad = (world: World): boolean =>
  generatorsIn(world).some((state) => hasLoad(state) || state.open.size > 0);

export const medianOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[(values.length - 1) >> 1]!;

/** The `new` requests, which began after event `seq`, and the `earlier` ones, which were open then. */
export function requestsAfter({ moments, world }: EndOfRun, seq: number, only?: 'new' | 'earlier'): Requests {
  const later = moments.slice(seq + 1);
  const begun = only === 'earlier' ? 0 : later.flatMap((moment) => claims(moment, 'request-begun')).length;
  const earlier = new Set(openIn(moments[seq]!.world).map(({ request }) => request.id));
  const isCounted = (id: OpId): boolean => only === undefined || earlier.has(id) === (only === 'earlier');
  const ended = notesIn<GeneratorNoteParams['load-ends']>(later, 'load-ends').filter(({ id }) => isCounted(id));
  const open = openIn(world).filter(({ request }) => isCounted(request.id));
  const endedAs = (wanted: RequestOutcome) => ended.filter(({ outcome }) => outcome === wanted);
  const latencies = endedAs('ok')
    .map(({ latency }) => latency)
    .toSorted((a, b) => a - b);
  const total = (only === 'new' ? 0 : earlier.size) + begun - open.length;
  const [ok, refused, failed] = [latencies.length, endedAs('refused').length, endedAs('failed').length];
  // A client that crashes reports no outcome for its open requests.
  const counts = { ok, refused, failed, unknown: total - ok - refused - failed };
  const patience = Math.max(LONG_WAIT_MS, latencies.at(-1) ?? 0);
  const heldUp = open.filter((one) => world.now - one.begun > patience).length;
  return { begun, ended, open, total, counts, latencies, heldUp };
}

/** Fewer requests with the same outcome say nothing about whether the failures have ended. */
const SHORTEST_STREAK = 10;

/** The latest requests that all succeeded or all did not, unless they are few or the only ones. */
export function streakOf({ ended }: Requests): { readonly length: number; readonly isServing: boolean } | null {
  const isServing = ended.at(-1)?.outcome === 'ok';
  const length = ended.length - 1 - ended.findLastIndex(({ outcome }) => (outcome === 'ok') !== isServing);
  return length >= SHORTEST_STREAK && length < ended.length ? { length, isServing } : null;
}
