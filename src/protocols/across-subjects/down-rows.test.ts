import { expect, test } from 'vitest';
import { initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';

test.each(['raft', 'zab'])('%s keeps the log row of a server that crashes before its first write', async (name) => {
  const plugin = await plugins.find((one) => one.name === name)!.load();
  const scenario = { ...plugin.scenarios[0]!.scenario, plan: [[1, parse('crash n2')] as const] };
  const moment = [...play(plugin.protocol, scenario, clockScheduler(scenario), 30)].find(
    ({ choice }) => choice?.type === 'crash',
  )!;
  const panels = plugin.views.en.panels(moment, initialCheckState(plugin, scenario).observed);
  const { rows } = panels.find((panel) => panel.type === 'logs')!;
  expect(rows.map(({ node }) => node)).toEqual(scenario.servers);
  expect(rows[1]).toMatchObject({ tone: 'down', cells: [] });
});
