/** A shared run is replayed as far as possible, and any divergence is detected. */
import { expect, test } from 'vitest';
import { gossipPlugin, gossipSource } from '#testing/toy-protocols/gossip-plugin.ts';
import { runManually, shared } from '#testing/toy-protocols/shared-gossip.ts';
import { readFile } from './file.ts';
import { replayWithMoments } from './replaying.ts';
import type { Shared } from './shared.ts';
import { explain } from './strings/strings.ts';

const PLUGINS = [gossipSource];
const { protocol } = gossipPlugin;

const script = async (...lines: string[]): Promise<Shared> => {
  const { shared: run } = await readFile(
    PLUGINS,
    JSON.stringify({ consensusLab: 1, protocol: 'gossip', script: lines, length: 60 }),
  );
  return run!;
};

test.each([
  [
    ['10 0ms crash n2', '20 0ms crash n7'],
    20,
    "unknown-node: line 2 of the script, 'crash n7' after event 20: there is no node n7",
  ],
  [
    ['10 0ms drop n1>n2#99'],
    10,
    "unknown-packet: line 1 of the script, 'drop n1>n2#99' after event 10: no packet n1>n2#99 is in flight",
  ],
  [
    ['10 0ms crash n2', '11 0ms crash n2', '12 0ms heal'],
    11,
    "impossible-choice: line 2 of the script, 'crash n2' after event 11: n2 is down",
  ],
  [
    ['10 0ms request n2 hello'],
    10,
    "impossible-choice: line 1 of the script, 'request n2 hello' after event 10: n2 is not a client",
  ],
])('a script is followed up to its first impossible line %#', async (lines, length, answer) => {
  const { trace, loadError, moments } = replayWithMoments(gossipPlugin, await script(...lines));
  expect(`${loadError!.kind}: ${explain(loadError!, 'en')}`).toBe(answer);
  expect([trace.length, moments.length - 1, trace.script.length]).toEqual([
    length,
    length,
    trace.script.filter(([seq]) => seq < length).length,
  ]);
  expect(replayWithMoments(gossipPlugin, { trace, position: 0, checksum: null }).loadError).toBeNull();
});

test('a run that ends before its recorded length is reported', async () => {
  const run = await script(
    '6 0ms crash n1',
    '7 0ms crash n2',
    '8 0ms crash n3',
    '9 0ms crash n4',
    '10 0ms crash n5',
    '11 0ms crash c1',
  );
  const { loadError, trace } = replayWithMoments(gossipPlugin, run);
  expect(loadError).toEqual({ kind: 'ended-early', seq: 12, length: 60 });
  expect(trace.length).toBe(12);
});

test('a diverging replay is detected, but extra state fields are ignored', () => {
  const run = shared(runManually([5, 6], 120));
  const slower = {
    ...gossipPlugin,
    protocol: {
      ...protocol,
      step: (state: unknown, input: Parameters<typeof protocol.step>[1]) => {
        const [next, effects] = protocol.step(state, input);
        return [
          next,
          effects.map((effect) => (effect.type === 'setTimer' ? { ...effect, after: [50, 151] as const } : effect)),
        ] as const;
      },
    },
  };
  expect(replayWithMoments(slower, run).loadError?.kind).toBe('differs');
  const richer = {
    ...gossipPlugin,
    protocol: {
      ...protocol,
      step: (state: unknown, input: Parameters<typeof protocol.step>[1]) => {
        const [next, effects] = protocol.step(state, input);
        return [{ ...(next as object), version: 2 }, effects] as const;
      },
    },
  };
  expect(replayWithMoments(richer, run).loadError).toBeNull();
});
