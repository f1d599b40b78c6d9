/**
 * Replays a shared run as far as its script allows, reports why if it stops early, and checks that it matches the
 * original.
 */
import { guardMemory } from '#base/memory-guard.ts';
import { play } from '#kernel/replay.ts';
import { refusal } from '#kernel/permits.ts';
import { clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Refusal } from '#model/refusal.ts';
import { print } from '#model/text.ts';
import type { Scripted, Trace } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import type { Shared } from './shared.ts';
import { signature } from './signature.ts';
import type { LoadError } from './strings/load-error.ts';

/** `trace` is the shared trace, truncated where the replay stopped. */
export interface Replayed {
  readonly trace: Trace;
  readonly loadError: LoadError | null;
}

/**
 * Yields each moment, starting with the initial one, so that the caller can show progress. Returns the result of the
 * replay. `start` is a world of the run from which to go on.
 */
export function* replaying(
  plugin: ProtocolPlugin,
  shared: Shared,
  start = shared.origin?.world,
): Generator<Moment, Replayed> {
  const { trace, checksum, moments } = shared;
  if (moments !== undefined) {
    yield* moments;
    return { trace, loadError: null };
  }
  const { scenario, script, length } = trace;
  let refused: LoadError | null = null;
  const lines = new Map(script.map((line, index) => [line[0], index]));
  const otherwise = clockScheduler(scenario);
  const scheduler: Scheduler = (world) => {
    const index = lines.get(world.seq);
    if (index === undefined) return otherwise(world);
    const why = refusal(scenario, world, script[index]![2], plugin.protocol);
    if (why === null) return [script[index]![1], script[index]![2]];
    refused = refusedLine(world, index, script[index]!, why);
    return null;
  };
  let world: World | null = null;
  for (const moment of play(plugin.protocol, scenario, scheduler, length, start)) {
    ({ world } = moment);
    yield moment;
  }
  const { seq } = world!;
  if (seq < length) {
    const cut: Trace = { ...trace, script: script.filter(([at]) => at < seq), length: seq };
    return { trace: cut, loadError: refused ?? { kind: 'ended-early', seq, length } };
  }
  const actual = checksum === null ? null : signature(world!);
  return { trace, loadError: actual === checksum ? null : { kind: 'differs', expected: checksum!, actual: actual! } };
}

function refusedLine(world: World, index: number, [seq, , choice]: Scripted, why: Refusal): LoadError {
  const unknownPacket = 'packet' in choice && world.packets.every(({ id }) => id !== choice.packet);
  const unknownNode = nodesOf(choice).some((id) => world.nodes[id] === undefined);
  const kind = unknownNode ? 'unknown-node' : unknownPacket ? 'unknown-packet' : 'impossible-choice';
  return { kind, line: index + 1, seq, choice: print(choice), why };
}

/** Adds the checksum with which a later replay notices that it diverges. A run that does not replay has none. */
export function withChecksum(plugin: ProtocolPlugin, shared: Omit<Shared, 'checksum'>): Shared {
  let last: World | undefined;
  for (const { world } of replaying(plugin, { ...shared, checksum: null })) last = world;
  return { ...shared, checksum: last!.seq === shared.trace.length ? signature(last!) : null };
}

/** Replays in one go, and also returns the moments. */
export function replayWithMoments(
  plugin: ProtocolPlugin,
  shared: Shared,
): Replayed & { readonly moments: readonly Moment[] } {
  const moments: Moment[] = [];
  const run = replaying(plugin, shared);
  for (;;) {
    const next = run.next();
    if (next.done === true) return { ...next.value, moments };
    guardMemory();
    moments.push(next.value);
  }
}
