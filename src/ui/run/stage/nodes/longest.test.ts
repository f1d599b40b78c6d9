import { expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Moment } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { replayScenario } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { longestTimeout } from './longest.ts';

/** Yields how full each timer ring is at each moment. */
function* rings({ protocol, views }: ProtocolPlugin, { scenario, until }: ScenarioPreset) {
  const moments: Moment[] = [];
  for (const moment of play(protocol, scenario, clockScheduler(scenario), 2_000)) {
    const { world } = moment;
    if (world.now > until) return;
    moments.push(moment);
    for (const id of [...scenario.servers, ...scenario.clients]) {
      const record = world.nodes[id]!;
      const { timer } = views.en.node(record, id);
      const running = timer === null ? undefined : record.timers[timer];
      if (running === undefined || record.clock.rate !== 1) continue;
      const share = (running.due - world.now) / longestTimeout(moments, world.seq, timer!);
      yield { id, timer, seq: world.seq, share };
    }
  }
}

sweep(plugins)('$name: no timer outlasts a full ring', async ({ load }) => {
  const plugin = await load();
  const drawn = plugin.scenarios.slice(0, 2).flatMap((preset) => [...rings(plugin, preset)]);
  expect(drawn.length).toBeGreaterThan(0);
  expect(drawn.filter(({ share }) => share > 1)).toEqual([]);
});

test('all Raft election timers use the same scale, whatever their random timeouts', () => {
  const { moments } = replayScenario(raft, 'first-election', { config: { electionTimeout: 200 } });
  const measures = moments.slice(1).map(({ world }) => longestTimeout(moments, world.seq, 'election'));
  expect(new Set(measures)).toEqual(new Set([399]));
});

test('a growing back-off changes the scale from then on, but not for earlier events', () => {
  const { moments } = replayScenario(raft, 'first-election');
  const [beginning, booted] = moments;
  const set = (longest: number) => ({
    ...booted!,
    effects: [{ type: 'setTimer', timer: 'retry:c1.1', after: [1, longest] } as const],
  });
  const run = [beginning!, set(10), set(5), set(40)];
  expect([3, 0, 1, 2].map((seq) => longestTimeout(run, seq, 'retry:c1.2'))).toEqual([40, 1, 10, 10]);
});
