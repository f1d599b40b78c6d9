/** What a student can do with the servers' cards, and what the conclusion says afterwards. */
import { expect, test } from 'vitest';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { extend, upcoming, type Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { apply } from '#kernel/kernel.ts';
import type { ActionKind } from '#model/actions.ts';
import type { Choice } from '#model/choice.ts';
import type { ShardsPanel } from '#model/panels/shards-panel.ts';
import { parse, parsePlan } from '#model/text.ts';
import sharded from '#protocols/sharded/index.ts';
import type { Message } from '#protocols/sharded/node/state.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';

const worldOf = ({ moments }: Branch) => moments.at(-1)!.world;

function choose(branch: Branch, choice: Choice, at = worldOf(branch).now): void {
  extend(branch, apply(sharded.protocol, branch.scenario, worldOf(branch), choice, at));
}

function wait(branch: Branch, ms: number): void {
  const until = worldOf(branch).now + ms;
  for (let next = upcoming(branch); next !== null && next[0] <= until; next = upcoming(branch))
    choose(branch, next[1], next[0]);
}

const offersOf = (branch: Branch, node: string): readonly string[] =>
  serverActions(branch, worldOf(branch).seq, node).map(({ kind, about, target = '' }) =>
    `${kind} ${about} ${target}`.trim(),
  );

function click(branch: Branch, node: string, kind: ActionKind, ms: number): void {
  const { choices } = serverActions(branch, worldOf(branch).seq, node).find((one) => one.kind === kind)!;
  for (const choice of choices) choose(branch, choice);
  wait(branch, ms);
}

/** The keys in each group's column. */
function columnsOf({ moments, checkStates }: Branch): readonly string[] {
  const { groups, rows } = sharded.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed)[0] as ShardsPanel;
  return groups.map((_, column) =>
    rows.flatMap(({ cells }) => cells[column]?.keys.map(({ text }) => text) ?? []).join(),
  );
}

const outcomesOf = ({ histories }: Branch) =>
  items(histories.at(-1)!.operations).map(({ returned }) => returned?.outcome);

/** n1 is the controller, n2 is g1 and n3 is g2. */
function start(joined: number): Branch {
  const { config } = presetOf(sharded, 'two-groups').scenario;
  const plan = parsePlan(`
    1ms fire n1 election:g0
    1ms fire n2 election:g1
    1ms fire n3 election:g2
    100ms request c1 put a 10
    100ms request c2 put b 10`);
  return playedBranch(sharded, 'two-groups', { config: { ...config, joined }, plan, until: 300 });
}

test('a spare group can join and leave again, but the last group cannot leave', () => {
  const branch = start(1);
  expect(['n1', 'n2', 'n3'].map((node) => offersOf(branch, node))).toEqual([
    [],
    ['write b = 11', 'read b'],
    ['join g2'],
  ]);
  click(branch, 'n3', 'join', 800);
  expect(columnsOf(branch)).toEqual(['b = 10', 'a = 10']);
  click(branch, 'n2', 'remove', 800);
  expect(columnsOf(branch)).toEqual(['', 'b = 10,a = 10']);
  expect(offersOf(branch, 'n2')).toEqual(['join g1']);
});

test.each(['n2', 'n3'])('a key can be written from the card of %s while it moves', (node) => {
  const branch = start(2);
  click(branch, 'n3', 'move', 25);
  expect(columnsOf(branch)).toEqual(['b = 10', 'a = 10']);
  expect(offersOf(branch, node)).toContain('write a = 11');
  expect(offersOf(branch, 'n3')).not.toContain('move 3 g1');
  click(branch, node, 'write', 1_000);
  expect(columnsOf(branch)).toEqual(['b = 10,a = 11', '']);
  expect(outcomesOf(branch)).toEqual(['ok', 'ok', 'ok', 'ok']);
});

test('a client with an old map is not sent to a server outside the group that it asks for', () => {
  const branch = start(2);
  const requests = () =>
    branch.moments.flatMap(({ packet }) =>
      (packet?.message as Message | undefined)?.type === 'ClientRequest'
        ? [`${packet!.to} ${(packet!.message as { group: string }).group}`]
        : [],
    );
  click(branch, 'n3', 'move', 800);
  click(branch, 'n2', 'move', 800);
  const before = requests().length;
  click(branch, 'n3', 'write', 800);
  expect(requests().slice(before)).toEqual(['n2 g1', 'n3 g2']);
});

test('a transfer is coordinated by the card’s group, and ends after that has crashed and restarted', () => {
  const branch = start(2);
  expect(offersOf(branch, 'n3')).toContain('transact a b');
  click(branch, 'n3', 'transact', 25);
  choose(branch, parse('crash n3'));
  wait(branch, 500);
  expect(columnsOf(branch)).toEqual(['b = 10 → 11', 'a = 10 → 9']);
  choose(branch, parse('restart n3'));
  wait(branch, 2_000);
  expect(columnsOf(branch)).toEqual(['b = 11', 'a = 9']);
});
