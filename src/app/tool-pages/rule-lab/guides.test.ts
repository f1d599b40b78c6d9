/**
 * Checks the guide for each row of the Rules page: its captions match the run, and the property holds with the
 * rule on.
 */
import { lookAhead, type Arrival } from '#app/learn/guide/look-ahead.ts';
import { guideWithoutRule } from '#app/learn/guide/plain-guide.ts';
import { playGuidedRun, playWithRule, type GuidedRun } from '#app/learn/guide/plain-run.ts';
import { decodeLink } from '#app/share/codec.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Stop } from '#model/story/guide.ts';
import { plugins } from '#protocols/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { expect } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';
import { VIOLATIONS } from './violations.ts';

function result<T>(work: Generator<undefined, T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

const endOf = ({ moments }: Branch) => moments.at(-1)!.world;

function arrivalsIn(branch: Branch, stops: readonly Stop[]): readonly Arrival[] {
  return result(lookAhead(branch, 0, { stops, next: 0 }, endOf(branch).now)).arrivals;
}

const SAMPLED = sample('guides to rules', VIOLATIONS, {
  oneIn: 5,
  name: ({ protocol, rule }) => `${protocol} ${rule}`,
  groups: ({ protocol }) => [protocol],
});

sweep(SAMPLED)(
  '$protocol violates $property without $rule, but not with it',
  async ({ protocol, rule, property, fragment }) => {
    const { plugin, shared } = await decodeLink(plugins, fragment);
    const guided: GuidedRun = { plugin: plugin!, trace: shared!.trace, until: Infinity, violates: property };
    const branch = result(playGuidedRun(guided));
    const { now, seq: last } = endOf(branch);
    const { opening, stops, tasks, end } = await guideWithoutRule({ ...guided, until: now }, 'en');
    const strings = plugin!.strings.en;
    expect(plugin!.protocol.name).toBe(protocol);
    expect(opening).toContain(strings.rules[rule]!.title);
    expect(arrivalsIn(branch, stops).map(({ index }) => index)).toEqual(stops.map((_, index) => index));
    expect(arrivalsIn(branch, stops).at(-1)!.seq).toBe(last);
    expect(tasks.map(({ solution }) => solution)).toEqual([`rule ${rule} on`]);
    const ruled = result(playWithRule({ ...guided, until: now }, rule));
    expect(arrivalsIn(ruled, tasks[0]!.stops)).toHaveLength(tasks[0]!.stops.length);
    expect(ruled.checkStates.at(-1)!.violated.filter((verdict) => verdict.property === property)).toEqual([]);
    expect(end.saw[1]).toContain(strings.properties[property]?.title ?? '');
    expect(end.next.at(-1)!.opens).toBe('#rules');
  },
);
