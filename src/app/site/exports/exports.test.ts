/** Tests every format on a small run with each kind of fault, and ShiViz's validity rules on many runs. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readItf } from '#checks/traces/itf.ts';
import { readTrace } from '#checks/traces/read.ts';
import type { Arrow, Execution, TraceEvent } from '#checks/traces/trace.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { gossipPlugin } from '#testing/toy-protocols/gossip-plugin.ts';
import { gossipScenario } from '#testing/toy-protocols/gossip.ts';
import { formatNamed, formatNames, formats, type FormatName } from './formats.ts';
import { MAX_LENGTH } from './itf.ts';
import { placeOf, runOf, type Run } from './events.ts';

const SMALL = `
  30ms partition n1 | n2
  40ms crash leader
  60ms request c1 hello; #1
  65ms request c1 throw
  70ms clock n2 rate 2
  75ms crash n9
  190ms heal
  200ms crash n1 lose 1
  210ms duplication 100%
  300ms restart n1`;

function small(): Run {
  const scenario = {
    ...gossipScenario,
    servers: ['n1', 'n2'],
    network: { ...gossipScenario.network, loss: 0.2, duplicate: 0 },
    plan: parsePlan(SMALL),
  };
  return runOf(gossipPlugin, scenario, play(gossipPlugin.protocol, scenario, clockScheduler(scenario), 40), 'en');
}

test.each(Object.keys(formats) as FormatName[])('a small run exported as %s matches its golden file', async (name) => {
  const lines = [...formats[name](small())];
  expect(lines.every((line) => !line.includes('\n'))).toBe(true);
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`testdata/small.${name}.txt`);
});

test('ndjson: has one line per event, up to the end of the run', () => {
  const lines = [...formats.ndjson(small())].map(
    (line) => JSON.parse(line) as { seq: number; effects: { type: string; packets?: string[] }[] },
  );
  expect(lines.map(({ seq }) => seq)).toEqual(Array.from({ length: 40 }, (_, index) => index + 1));
  const sends = lines.flatMap(({ effects }) => effects.filter(({ type }) => type === 'send'));
  expect(sends.every(({ packets }) => packets!.length > 0)).toBe(true);
  expect(sends.some(({ packets }) => packets!.length > 1)).toBe(true);
});

describe('shiviz', () => {
  test(
    'every export is valid and reads back with one event per moment and an arrow for each new causal link',
    { tags: 'slow' },
    async () => {
      await fc.assert(
        fc.property(fc.nat(1_000), fc.subarray(SMALL.trim().split('\n'), { minLength: 0 }), (seed, plan) => {
          const scenario = { ...gossipScenario, seed, plan: parsePlan(plan.join('\n')) };
          const [, ...moments] = [...play(gossipPlugin.protocol, scenario, clockScheduler(scenario), 120)];
          const reading = readTrace(
            [
              ...formats.shiviz(
                runOf(
                  gossipPlugin,
                  scenario,
                  play(gossipPlugin.protocol, scenario, clockScheduler(scenario), 120),
                  'en',
                ),
              ),
            ].join('\n'),
            null,
          );
          if (!('trace' in reading)) throw new Error(reading.wrong.kind);
          const [execution] = reading.trace.executions;
          const { lanes, events, arrows } = execution!;
          // The log has one event per moment, in order. The diagram may order them differently.
          const seqOf = events.map(({ line }) => (line - 3) / 2 + 1);
          expect(seqOf.toSorted((a, b) => a - b)).toEqual(moments.map(({ world }) => world.seq));
          const received = new Map(
            moments.flatMap(({ packet, node, world }) =>
              packet === null || node === null ? [] : [[world.seq, packet] as const],
            ),
          );
          for (const { from, to } of arrows) {
            expect(received.get(seqOf[to]!)?.seq).toBe(seqOf[from]);
            expect([lanes[events[from]!.lane], lanes[events[to]!.lane]]).toEqual([
              received.get(seqOf[to]!)!.from,
              received.get(seqOf[to]!)!.to,
            ]);
          }
          const drawn = new Set(arrows.map(({ to }) => seqOf[to]!));
          for (const [seq, packet] of received)
            expect(drawn.has(seq)).toBe(isNews(events, arrows, seqOf.indexOf(seq), seqOf.indexOf(packet.seq)));
        }),
        { numRuns: 30 },
      );
    },
  );

  /** Whether that arrow is the only path from one event to the other. */
  function isNews(events: readonly TraceEvent[], arrows: readonly Arrow[], to: number, from: number): boolean {
    const seen = new Set<number>();
    const walk = (at: number): boolean => {
      if (at === from) return true;
      if (at < 0 || seen.has(at)) return false;
      seen.add(at);
      const before = events.findLastIndex(({ lane }, index) => index < at && lane === events[at]!.lane);
      return (
        walk(before) ||
        arrows.some((arrow) => arrow.to === at && (at !== to || arrow.from !== from) && walk(arrow.from))
      );
    };
    return !walk(to);
  }
});

test('itf: reads back with one state per moment, and truncates a very long run', { tags: 'slow' }, () => {
  const run = small();
  const text = [...formats.itf(run)].join('\n');
  const file = JSON.parse(text) as {
    readonly vars: readonly string[];
    readonly states: readonly { readonly [variable: string]: unknown }[];
  };
  expect(file.states).toHaveLength(41);
  for (const state of file.states) expect(Object.keys(state)).toEqual(['#meta', ...file.vars]);
  const [{ lanes, events }] = readItf(text).executions as [Execution];
  expect(lanes).toEqual(['c1', 'n1', 'n2', 'model']);
  const titles = new Map(events.map(({ at, lane, title }) => [at, `${lanes[lane]} ${title}`]));
  for (const {
    moment: { choice, node },
    seq,
  } of run.events) {
    expect(titles.get(seq)).toContain(choice!.type);
    if (node !== null) expect(events.some(({ at, lane }) => at === seq && lanes[lane] === node)).toBe(true);
  }
  const cut = [...formats.itf({ ...run, events: Array.from({ length: 30_000 }, () => run.events.at(-1)!) })].join('\n');
  expect(cut.length).toBeLessThan(MAX_LENGTH + 40_000);
  const { '#meta': meta, states } = JSON.parse(cut) as {
    readonly '#meta': { readonly description: string };
    readonly states: readonly unknown[];
  };
  expect(states.length).toBeLessThan(30_000);
  expect(meta.description).toContain(`moments 0 to ${states.length - 1} of 30000`);
});

test('a protocol can add its own formats to the common ones', async () => {
  const [raft, paxos] = ['raft', 'paxos'].map((name) => plugins.find((source) => source.name === name)!);
  expect(formatNames(paxos!)).toEqual(Object.keys(formats));
  expect(formatNames(raft!)).toEqual([...Object.keys(formats), 'etcd-raft']);
  expect(await formatNamed(paxos!, 'etcd-raft')).toBeNull();
  const plugin = await raft!.load();
  const scenario = { ...gossipScenario, protocol: 'raft', config: {}, off: [], plan: [] };
  const lines = [
    ...(await formatNamed(raft!, 'etcd-raft'))!(
      runOf(plugin, scenario, play(plugin.protocol, scenario, clockScheduler(scenario), 60), 'en'),
    ),
  ];
  expect(JSON.parse(lines[0]!)).toMatchObject({ tag: 'trace', event: { name: 'InitState', nid: 'n1' } });
  const reading = readTrace(lines.join('\n'), null);
  expect(reading).toMatchObject({ trace: { format: 'etcd-raft', executions: [{ lanes: scenario.servers }] } });
});

test('a rejected action on an unknown node does not get its own lane', () => {
  const scenario = { ...gossipScenario, plan: parsePlan('30ms pause n9') };
  const { events } = runOf(
    gossipPlugin,
    scenario,
    play(gossipPlugin.protocol, scenario, clockScheduler(scenario), 20),
    'en',
  );
  const refused = events.filter(({ moment }) => moment.refused !== null);
  expect(refused.map((event) => [event.choice, placeOf(event)])).toEqual([['pause n9', null]]);
});

test('mermaid: every line matches Mermaid’s grammar', () => {
  const grammar =
    /^sequenceDiagram$|^ {2}(?:participant|actor) \w+$|^ {2}\w+(?:->>|-x)\w+: [^;]*$|^ {2}Note over \w+(?:,\w+)?:(?:wrap:)? [^;]*$/;
  // Semicolons are allowed only in entities such as #35;.
  for (const line of formats.mermaid(small())) expect(line.replace(/#\d+;/g, '')).toMatch(grammar);
});

test('mermaid: a long run omits heartbeats, is truncated, and notes both', { tags: 'slow' }, async () => {
  const plugin = await plugins[0]!.load();
  const scenario = { ...gossipScenario, protocol: 'raft', config: {}, off: [], plan: [] };
  const textOf = (events: number): string =>
    [
      ...formats.mermaid(
        runOf(plugin, scenario, play(plugin.protocol, scenario, clockScheduler(scenario), events), 'en'),
      ),
    ].join('\n');
  expect(textOf(100)).not.toContain('left out');
  const long = textOf(4_000);
  expect(long).toContain('Heartbeats are omitted');
  expect(long.length).toBeLessThan(50_000);
  const busy = runOf(plugin, scenario, play(plugin.protocol, scenario, clockScheduler(scenario), 100), 'en');
  const [last] = busy.events.filter(({ moment }) => moment.losses.length > 0 || moment.packet === null).slice(-1);
  const cut = [...formats.mermaid({ ...busy, events: Array.from({ length: 3_000 }, () => last!) })].join('\n');
  expect(cut).toMatch(/\d+ more events are omitted\.$/);
  expect(cut.length).toBeLessThan(50_000);
});

test('mermaid: keywords, markup, directives and formulas in names and values are escaped', () => {
  const scenario = {
    ...gossipScenario,
    servers: ['note', 'n2'],
    plan: parsePlan('20ms request c1 say %%{init:{}}%% <br> $$x$$ 100% &lt; 5$'),
  };
  const run = runOf(gossipPlugin, scenario, play(gossipPlugin.protocol, scenario, clockScheduler(scenario), 40), 'en');
  const lines = [...formats.mermaid(run)];
  expect(lines).toContain('  participant node2 as note');
  expect(lines.filter((line) => /note(?:->>|-x|,|:)/.test(line))).toEqual([]);
  expect(lines.join('\n')).toContain('#37;%{init:{}}#37;% #60;br> #36;$x#36;$ 100% #38;lt#59; 5$');
});
