/** fast-check generators of plan lines, for the property tests of protocols. */
import * as fc from 'fast-check';
import { parse } from '#model/text.ts';
import type { Planned } from '#model/trace.ts';

/** A plan line and its time in milliseconds. */
export type TimedLine = readonly [atMs: number, line: string];

/** Concatenates fixed and generated parts. */
export function line(...parts: readonly (string | fc.Arbitrary<unknown>)[]): fc.Arbitrary<string> {
  return fc
    .tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part)))
    .map((values) => values.join(''));
}

/** Pauses, one-way cuts and partitions of the servers, and their repairs, as weighted choices for `fc.oneof`. */
export function commonFaults(servers: string[], cutWeight = 2): fc.WeightedArbitrary<string>[] {
  const server = fc.constantFrom(...servers);
  const partition = fc
    .subarray(servers, { minLength: 1, maxLength: servers.length - 1 })
    .map((group) => `partition ${group.join()} | ${servers.filter((id) => !group.includes(id)).join()}`);
  return [
    { weight: 6, arbitrary: line('restart ', server) },
    { weight: 2, arbitrary: line('pause ', server) },
    { weight: 3, arbitrary: line('resume ', server) },
    { weight: cutWeight, arbitrary: line('cut ', server, '>', server) },
    { weight: 2, arbitrary: partition },
    { weight: 3, arbitrary: fc.constant('heal') },
  ];
}

/** Turns message loss, duplication and high latency on or off. */
export function networkFaults(percent: number): fc.Arbitrary<string> {
  return fc.constantFrom(`loss ${percent}%`, 'loss 0%', `duplication ${percent}%`, 'latency 5-150ms', 'latency 5-20ms');
}

/** Between 5 and 30 faults at random times from `fromMs` up to, but not including, `untilMs`. */
export function faultSchedule(fault: fc.Arbitrary<string>, fromMs: number, untilMs: number): fc.Arbitrary<TimedLine[]> {
  return fc.array(fc.tuple(fc.integer({ min: fromMs, max: untilMs - 1 }), fault), { minLength: 5, maxLength: 30 });
}

/** The lines that repair every fault at the given time. */
export function repairAll(servers: readonly string[], atMs: number): TimedLine[] {
  const network = ['heal', 'loss 0%', 'duplication 0%', 'latency 5-20ms'];
  return [...network, ...servers.flatMap((id) => [`resume ${id}`, `restart ${id}`])].map((text) => [atMs, text]);
}

/** Parses the lines and sorts them by time. Lines of the same time keep their order. */
export function toPlan(lines: readonly TimedLine[]): Planned[] {
  return lines.map(([atMs, text]): Planned => [atMs, parse(text)]).toSorted(([a], [b]) => a - b);
}
