import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { logs } from '#ui/run/panels/strings/en-tabs.ts';
import { describeCell, type CellContext } from './cell-content.ts';
import { markRows } from './marked-rows.ts';

const CONTEXT: CellContext = {
  strings: logs,
  epochText: String,
  nameEpoch: String,
  firstIndex: 1,
  isCompact: false,
  isLow: false,
  hasTwoLines: true,
  isAtRest: true,
  fits: () => true,
};

test.each<[string, ProtocolPlugin, string, number, string]>([
  ['a Raft follower', raft, 'n1', 3, 'unsynced'],
  ['a Raft leader', raft, 'n3', 3, 'unsynced'],
  ['a ZAB leader', zab, 'n3', 2, 'applied'],
])('the entry that %s cannot sync to its stuck disk is tagged', (_, plugin, node, index, state) => {
  const { id, scenario } = openingScenario(plugin);
  const plan = [...scenario.plan, ...parsePlan(`700ms slow disk ${node} stuck\n700ms request c1>n3 put x 7`)];
  const { moments, checkStates } = playedBranch(plugin, id, { plan, until: 790 });
  const panels = plugin.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed);
  const rows = markRows(panels.find((panel) => panel.type === 'logs')!.rows, {});
  const cells = new Map(rows.map((row) => [row.node, describeCell(row, { from: index, to: index }, CONTEXT)]));
  expect(cells.get(node)).toMatchObject({ text: 'x = 7', state, tag: 'not on disk' });
  expect(cells.get(node)!.name).toContain('not yet on this node’s disk');
  expect(cells.get('n2')).not.toHaveProperty('tag');
});
