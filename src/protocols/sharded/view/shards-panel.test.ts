/** Compares the grid of shards with the servers' own state, in the scenarios and in random runs. */
import { toObject } from '#base/key-table.ts';
import { expect, test } from 'vitest';
import { failuresAt } from '#app/plugins/failures.ts';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ShardsPanel } from '#model/panels/shards-panel.ts';
import { parsePlan } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import type { PropertyFailure } from '#model/view.ts';
import sharded from '#protocols/sharded/index.ts';
import { statusOf } from '#protocols/sharded/node/group-log.ts';
import { membersOf } from '#protocols/sharded/node/layout.ts';
import type { GroupMachine } from '#protocols/sharded/node/state.ts';
import { englishView as view } from '#protocols/sharded/strings/en-view.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { randomSharded } from '#protocols/sharded/verify/random-tests.ts';
import { envIn, type ShardedMoment, type ShardedWorld } from '#protocols/sharded/verify/records.ts';
import { memoryOf, writtenOf } from '#protocols/shared/kit/verify/records.ts';
import { sample } from '#testing/vitest/sample.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { shardsPanel } from './shards-panel.ts';
import { withStoredState } from './stored-state.ts';

type Draw = (world: ShardedWorld, observed: ShardedObserved, failures: readonly PropertyFailure[]) => ShardsPanel;

const draw: Draw = (world, observed, failures) =>
  shardsPanel(world, observed, withStoredState(world, observed), failures, view);

function played(scenario: Scenario, until: number): Branch {
  const branch = firstBranch(sharded, scenario);
  for (const moment of play(sharded.protocol, scenario, clockSchedulerUntil(scenario, until), 20_000))
    if (moment.world.seq > 0) extend(branch, moment);
  return branch;
}

/** n1 is the controller, n2 is g1 and has b, and n3 is g2 and has a. */
function withPlan(plan: string, off: readonly string[] = []): Branch {
  const { scenario } = presetOf(sharded, 'two-groups');
  const start = '1ms fire n1 election:g0\n1ms fire n2 election:g1\n1ms fire n3 election:g2\n';
  const writes = '100ms request c1 put a 10\n100ms request c2 put b 10\n';
  return played({ ...scenario, off, plan: parsePlan(start + writes + plan) }, 1_500);
}

const gridAt = (branch: Branch, seq: number, drawn = draw): ShardsPanel =>
  drawn(
    (branch.moments[seq] as ShardedMoment).world,
    branch.checkStates[seq]!.observed as ShardedObserved,
    failuresAt(branch, seq),
  );

/** The successive states of a part of the grid, from the time when both keys are stored. */
function history(branch: Branch, describe: (grid: ShardsPanel) => string): readonly string[] {
  const seqs = branch.moments.flatMap(({ world }) => (world.now >= 200 ? [world.seq] : []));
  return seqs.map((seq) => describe(gridAt(branch, seq))).filter((text, index, all) => text !== all[index - 1]);
}

const shardRow = (shard: number) => (grid: ShardsPanel) => {
  const { cells, move } = grid.rows[shard]!;
  const texts = cells.map((cell) =>
    cell === null ? '' : `${cell.text}${cell.remark?.mood === 'bad' ? ' (red)' : ''}`,
  );
  return texts.join(move === null ? ' | ' : move.from < move.to ? ' > ' : ' < ').trim();
};

const transactionRow = ({ transaction }: ShardsPanel): string =>
  (transaction?.parts ?? []).map((part) => (part ? `${part.text} ${part.mood} ${part.role}`.trim() : '')).join(' | ');

test('a group that aborts too early, prepares again and commits once has not broken atomicity', () => {
  const branch = played(presetOf(sharded, 'hasty-abort').scenario, 1_500);
  const grid = gridAt(branch, branch.moments.length - 1);
  expect([shardRow(0)(grid), shardRow(3)(grid)]).toEqual(['served: b = 14 |', '| served: a = 6']);
  expect(grid.transaction!.parts.map((part) => part?.text)).toEqual(['committed', 'committed']);
});

test('the grid is the main picture, and follows a move step by step', () => {
  const branch = withPlan('250ms request c2 move 0 g2');
  expect(sharded.views.en.panels(branch.moments[9]!, branch.checkStates[9]!.observed)[0]!.type).toBe('shards');
  expect(history(branch, shardRow(0))).toMatchInlineSnapshot(`
    [
      "served: b = 10 |",
      "served: b = 10 > assigned",
      "moving to g2, not served: b = 10 > assigned",
      "moving to g2, not served: b = 10 > moving from g1, waiting",
      "moving to g2, old copy: b = 10 | served, moved from g1: b = 10",
      "| served, moved from g1: b = 10",
    ]
  `);
});

test('a transfer shows its locked writes and each group’s outcome', () => {
  const branch = withPlan('300ms request c1 transfer a b 4');
  expect(history(branch, shardRow(3))).toMatchInlineSnapshot(`
    [
      "| served: a = 10",
      "| served: a = 10 → 6, locked",
      "| served: a = 6",
    ]
  `);
  expect(history(branch, transactionRow)).toMatchInlineSnapshot(`
    [
      "",
      " | prepared warn coordinator",
      "prepared warn | prepared warn coordinator",
      "prepared warn | ✓ committed good coordinator",
      "✓ committed good | ✓ committed good coordinator",
    ]
  `);
});

test('outcomes that differ are red, also after a later transaction', () => {
  const plan = '300ms request c1 transfer a b 4\n325ms cut n3>n2\n400ms heal\n1000ms request c1 transfer a b 1';
  const { off } = presetOf(sharded, 'forgotten-commit').scenario;
  const branch = withPlan(plan, off);
  expect(history(branch, transactionRow).at(-1)).toBe('aborted bad | committed bad coordinator');
  expect(gridAt(branch, branch.moments.length - 1).transaction!.label).toBe('earlier');
});

test.each([
  ['is stuck', '600ms crash n3\n600ms request c1 transfer a b 1'],
  ['is refused', '600ms request c1 transfer a b 100'],
  ['comes from another client', '600ms crash n3\n600ms request c2 transfer a b 1'],
])('a finished transfer leaves the grid if the next one %s', (_case, plan) => {
  const rows = history(withPlan(`300ms request c1 transfer a b 4\n${plan}`), transactionRow);
  expect(rows.slice(-2)).toEqual(['✓ committed good | ✓ committed good coordinator', '']);
});

test('a transaction that is still open when its client sends another request is labelled as earlier', () => {
  const branch = withPlan('300ms request c1 transfer a b 4\n325ms cut n3>n2\n600ms request c1 transfer a b 1');
  const labels = history(branch, ({ transaction }) => transaction?.label ?? '');
  expect(labels.slice(0, 3)).toEqual(['', 'transaction', 'earlier']);
});

/** The red parts of the grid at a scenario's first violation. */
function redPartsOf(id: string): readonly string[] {
  const { scenario, until } = presetOf(sharded, id);
  const branch = played(scenario, until);
  const { groups, rows, transaction } = gridAt(branch, branch.checkStates.at(-1)!.violated[0]!.seq);
  return [
    ...groups.filter(({ remark }) => remark?.mood === 'bad').map(({ name, config }) => `${name} ${config.text}`),
    ...rows.flatMap(({ label, cells }) =>
      cells.flatMap((cell, column) => (cell?.remark?.mood === 'bad' ? [`${label} in ${groups[column]!.name}`] : [])),
    ),
    ...(transaction?.parts.some((part) => part?.mood === 'bad') ? [transaction.label] : []),
  ];
}

sweep([
  ['torn-transfer', ['transaction']],
  ['forgotten-session', ['shard 0 in g2']],
  ['late-write', ['shard 0 in g1']],
  ['early-unlock', ['shard 3 in g2', 'transaction']],
  ['skipped-config', ['g3 configuration 2']],
] as const)('the grid marks where %s violates its property', (id, parts) => expect(redPartsOf(id)).toEqual(parts));

test('a shard is red if two groups serve it, or if its data is gone', () => {
  const twice = withPlan('240ms cut n1-n3\n250ms request c2 move 3 g1', ['install-before-serve']);
  expect(history(twice, shardRow(3)).at(-1)).toBe('served twice (red) | served twice: a = 10 (red)');
  const lost = withPlan('250ms request c2 move 0 g2\n355ms cut n2>n3', ['delete-after-ack']);
  expect(history(lost, shardRow(0)).at(-1)).toBe('| moving from g1, data lost (red)');
});

test('a crashed group keeps its keys, and loses them with its disk', () => {
  const branch = withPlan(
    '300ms crash n3\n310ms restart n3\n320ms fire n3 election:g2\n400ms crash n3\n410ms restart n3 empty',
  );
  const describe = (grid: ShardsPanel) => `${grid.groups[1]!.remark?.text ?? 'led'} ${shardRow(3)(grid)}`;
  expect(history(branch, describe)).toMatchInlineSnapshot(`
    [
      "led | served: a = 10",
      "no leader | unavailable: a = 10",
      "no leader yet | needs a leader: a = 10",
      "led | served: a = 10",
      "no leader | unavailable: a = 10",
      "no leader yet | lost a",
      "led | lost a",
    ]
  `);
});

/** The state machines that can answer a client: those of leaders whose term a majority has not left. */
function servingMachines(world: ShardedWorld): readonly GroupMachine[] {
  const replicas = Object.values(world.nodes).flatMap((record) => Object.entries(memoryOf(record)?.groups ?? {}));
  const leaders = replicas.filter(([, replica]) => statusOf(replica).role === 'leader');
  return leaders.flatMap(([group, replica]) => {
    const { epoch, ready } = statusOf(replica);
    const terms = membersOf(envIn(world)!, group).map((id) => writtenOf(world.nodes[id])?.groups[group]?.currentTerm);
    const isCurrent = terms.filter((term = 0) => term <= epoch).length * 2 > terms.length;
    const isAlone = leaders.filter(([other]) => other === group).length === 1;
    return ready && isCurrent && isAlone && replica.machine.kind === 'group' ? [replica.machine] : [];
  });
}

/** What the grid gets wrong in a run, and how many keys were compared. */
function inspect(branch: Branch, drawn = draw): { readonly faults: readonly string[]; readonly keys: number } {
  const faults: string[] = [];
  let keys = 0;
  const hasLostDisk = branch.scenario.plan.some(([, choice]) => choice.type === 'restart' && choice.disk);
  for (const { world } of branch.moments as readonly ShardedMoment[]) {
    if (world.seq % 5 !== 0) continue;
    const grid = gridAt(branch, world.seq, drawn);
    const { observed, violated, excused } = branch.checkStates[world.seq]!;
    const cells = grid.rows.flatMap((row) => row.cells);
    const moods = [
      ...cells.map((cell) => cell?.remark?.mood),
      ...(grid.transaction?.parts ?? []).map((one) => one?.mood),
      ...grid.groups.map(({ remark }) => remark?.mood),
    ];
    if (moods.includes('bad') && violated.length + excused.length === 0 && branch.promises[world.seq] === null)
      faults.push(`${world.seq}: red without a failure`);
    const committed = Object.values((observed as ShardedObserved).groups).map(({ machine }) => machine);
    // With intact disks, a group without a leader still has everything that it committed.
    for (const machine of [...servingMachines(world), ...(hasLostDisk ? [] : committed)]) {
      if (machine.kind !== 'group') continue;
      const column = grid.groups.findIndex(({ name }) => name === machine.group);
      const shown = grid.rows.flatMap(({ label, cells: own }) =>
        (own[column]?.keys ?? []).map(
          ({ text }) => `${label} ${own[column]!.state !== 'moving'} ${text.split(' → ')[0]}`,
        ),
      );
      const held = Object.entries(machine.shards).flatMap(([shard, { state, data }]) =>
        Object.entries(toObject(data)).map(([key, value]) => `shard ${shard} ${state === 'serving'} ${key} = ${value}`),
      );
      keys += held.length;
      const stored = shown.filter((text) => !text.endsWith(' = –'));
      if (stored.toSorted().join() !== held.toSorted().join())
        faults.push(`${world.seq}: ${stored.join()} for ${held.join()}`);
    }
  }
  return { faults, keys };
}

/** Replaces the disks of g1's servers, or of just one of them, in the middle of the run. */
function withNewDisks(scenario: Scenario, seed: number): Scenario {
  const env = envIn(firstBranch(sharded, scenario).moments[0]!.world as ShardedWorld);
  const members = env === null ? scenario.servers : membersOf(env, 'g1');
  const faults = members.slice(0, seed % 4 === 0 ? 1 : undefined).flatMap((node): Planned[] => [
    [1_200, { type: 'backup', node }],
    [2_000, { type: 'crash', node }],
    [2_050, { type: 'restart', node, disk: seed % 3 === 0 ? 'backup' : 'empty' }],
  ]);
  return { ...scenario, plan: [...scenario.plan, ...faults].toSorted(([a], [b]) => a - b) };
}

const SEEDS = sample(
  'seeds of the shard grid',
  Array.from({ length: 40 }, (_, seed) => seed + 1),
  { oneIn: 10, name: String },
);

test.each(SEEDS)('the grid shows what the servers hold in random run %i', { tags: 'slow' }, (seed) => {
  const { scenario } = randomSharded(seed);
  for (const run of [scenario, withNewDisks(scenario, seed)]) {
    const { faults, keys } = inspect(played(run, 5_500));
    expect(faults.slice(0, 3)).toEqual([]);
    expect(keys).toBeGreaterThan(0);
  }
});

sweep(sample('scenarios of the shard grid', sharded.scenarios, { oneIn: 4, name: ({ id }) => id }))(
  'the grid shows what the servers hold in $id',
  ({ scenario, until }) => expect(inspect(played(scenario, until)).faults).toEqual([]),
);

test('the comparison catches a grid that is drawn from the observer’s memory, or is red without a failure', () => {
  const branch = withPlan('300ms crash n3\n350ms restart n3 empty');
  expect(inspect(branch).faults).toEqual([]);
  expect(inspect(branch, (world, observed) => shardsPanel(world, observed, observed, [], view)).faults).not.toEqual([]);
  const transaction = { label: '', remark: '', parts: [{ text: '', role: '', mood: 'bad' }] } as const;
  const red: Draw = (world, observed) => ({ ...draw(world, observed, []), transaction });
  expect(inspect(withPlan(''), red).faults[0]).toContain('red without a failure');
});
