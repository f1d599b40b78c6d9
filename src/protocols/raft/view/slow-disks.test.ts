import { expect, test } from 'vitest';
import { openingScenario } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

const { id, scenario } = openingScenario(raft);

/** The labels of the entries that are not on disk, by server. n3 leads at first. */
function listUnsynced(lines: readonly string[], until: number): { readonly [node: string]: readonly string[] } {
  const plan = [...scenario.plan, ...parsePlan(lines.join('\n'))];
  const { moments, checkStates } = playedBranch(raft, id, { plan, until });
  const panels = raft.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed);
  const { rows } = panels.find((panel) => panel.type === 'logs')!;
  return Object.fromEntries(
    rows.map(({ node, cells, syncing = [] }) => [
      node,
      [...cells, ...syncing].filter(({ state }) => state === 'unsynced').map(({ label }) => label),
    ]),
  );
}

const WRITES = ['750ms request c1>n3 put x 7', '850ms request c1>n3 put x 8'];

test('the entries that wait at a follower are shown once each, until its disk has synced them', () => {
  const lines = ['700ms slow disk n1 stuck', ...WRITES];
  expect(listUnsynced(lines, 1_200)).toEqual({ n1: ['x = 7', 'x = 8'], n2: [], n3: [] });
  expect(listUnsynced([...lines, '1100ms slow disk n1 off'], 1_200)).toEqual({ n1: [], n2: [], n3: [] });
});

test('a follower that crashes while it waits never had the entry', () => {
  const lines = ['700ms slow disk n1 stuck', ...WRITES, '1s crash n1'];
  expect(listUnsynced(lines, 1_001)).toEqual({ n1: [], n2: [], n3: [] });
});

test('a leader’s own entry is not on disk while its followers have it', () => {
  expect(listUnsynced(['700ms slow disk n3 stuck', WRITES[0]!], 830)).toEqual({ n1: [], n2: [], n3: ['x = 7'] });
});
