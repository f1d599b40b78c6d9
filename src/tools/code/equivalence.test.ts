/**
 * The folded code and the recording copy must compute the same state and effects as the real code, at every step.
 * @module-tag slow
 */
import { isDeepStrictEqual } from 'node:util';
import { runInThisContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { applyEdits, selectEdits, textOf } from '#app/play/code/edits.ts';
import type { Edit, Server } from '#app/play/code/recording.ts';
import { isCoreSubject } from '#app/site/subjects/strings/core.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { begin } from '#kernel/begin.ts';
import { compute } from '#kernel/kernel.ts';
import { replay } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { openSaved } from '#testing/saved-runs/replayed.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { bundleServer } from './bundle.ts';
import { loadRecordedCode, traceOf } from './print.ts';

const MAX_EVENTS = 1_500;

async function compileFolded(subject: string, choose: (folds: readonly Edit[]) => readonly Edit[]): Promise<Server> {
  const { listings } = await loadRecordedCode(subject);
  const fold = (file: string, text: string): string =>
    textOf(applyEdits(text, { start: 0, end: text.length }, choose(listings[file]?.folds ?? [])));
  return runInThisContext(`(() => { ${await bundleServer(subject, fold)}; return code; })()`) as Server;
}

/** The events at which one of the copies differs from the real server. */
function findDifferences({ protocol }: ProtocolPlugin, trace: Trace, ...copies: readonly Server[]): readonly number[] {
  const moments = replay(protocol, { ...trace, length: Math.min(trace.length, MAX_EVENTS) });
  const steps = moments.filter(({ node }) => trace.scenario.servers.includes(node!));
  expect(steps).not.toHaveLength(0);
  return steps.flatMap(({ choice, world: { seq, now } }) => {
    const { world, call } = begin(protocol, trace.scenario, moments[seq - 1]!.world, choice!, now);
    const [real, ...others] = [protocol, ...copies].map((copy) => compute({ ...protocol, ...copy }, world, call!));
    return others.every((other) => isDeepStrictEqual(other, real)) ? [] : seq;
  });
}

const subjects = await Promise.all(plugins.filter(({ name }) => isCoreSubject(name)).map(({ load }) => load()));

describe.each(subjects.map((plugin) => [plugin.protocol.name, plugin] as const))('%s', (subject, plugin) => {
  const folded = new Map<string, Server>();
  async function compare(trace: Trace): Promise<readonly number[]> {
    const { scenario } = trace;
    const key = JSON.stringify([scenario.off, scenario.uncorrected]);
    if (!folded.has(key)) folded.set(key, await compileFolded(subject, (folds) => selectEdits(folds, scenario)));
    const code = await loadRecordedCode(subject);
    const recording: Server = {
      boot: (...given) => code.record((copy) => copy.boot(...given)).step,
      step: (...given) => code.record((copy) => copy.step(...given)).step,
    };
    return findDifferences(plugin, trace, folded.get(key)!, recording);
  }

  test.each(sample('folded scenarios', plugin.scenarios, { oneIn: 5 }))('the copies agree in $id', async (preset) => {
    expect(await compare(traceOf(plugin, preset))).toEqual([]);
  });

  test.each(sample('folded seeds', [1, 2, 3, 4, 5], { oneIn: 5 }))(
    'the copies agree in random test %i',
    async (seed) => {
      expect(await compare(traceOf(plugin, (await plugin.randomTests!())(seed, [])))).toEqual([]);
    },
  );

  const links = [
    ...savedIn('corrections.txt').filter(({ name }) => name.startsWith(`${subject}/`)),
    ...VIOLATIONS.flatMap(({ protocol, rule, fragment }) =>
      protocol === subject && fragment ? { name: `without/${rule}`, digest: null, source: fragment } : [],
    ),
  ];
  const sampled = sample('folded links', links, { oneIn: 12, groups: ({ name }) => name.split('/', 1) });
  test.each(sampled)('the copies agree in the saved run $name', async (saved) => {
    expect(await compare((await openSaved(saved)).trace)).toEqual([]);
  });
});

test('a fold of a rule that is off is caught', async () => {
  const preset = paxos.scenarios.find(({ scenario }) => scenario.off.length > 0)!;
  const wrong = await compileFolded('paxos', (folds) => folds);
  expect(findDifferences(paxos, traceOf(paxos, preset), wrong)).not.toEqual([]);
});
