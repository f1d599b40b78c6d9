/** Replays every scenario to its end and checks the claims in its description. */
import { toObject } from '#base/key-table.ts';
import { answersTo, expectVerdict, notesIn, replayScenario, type ScenarioRun } from '#testing/runs/scenario-run.ts';
import { describe, expect, test } from 'vitest';
import { groupMachines, type ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import sharded from '#protocols/sharded/index.ts';
import type { ScenarioId } from './scenarios.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const SCENARIO_IDS = sharded.scenarios.map(({ id }) => id as ScenarioId);

type Run = ScenarioRun<ShardedObserved>;

const notes = notesIn<NoteParams>();

const answers = (run: Run, client: string) => answersTo(sharded, run, client, JSON.stringify);

/** The virtual times at which a client's operations returned, in milliseconds. */
function returns({ moments }: Run, client: string): readonly number[] {
  return moments.flatMap(({ effects, world }) =>
    effects.flatMap((effect) =>
      effect.type === 'reply' && effect.op.startsWith(`${client}.`) && effect.outcome === 'ok' ? [world.now] : [],
    ),
  );
}

/**
 * The shards that each group serves at the end, for example `g1: 0 2 · g2: 1 3`. A shard with a copy elsewhere is
 * marked.
 */
function served({ observed }: Run): string {
  return [...groupMachines(observed)]
    .map(([group, { shards }]) =>
      `${group}: ${Object.entries(shards)
        .map(
          ([id, { state, other }]) =>
            `${id}${state === 'serving' ? '' : state === 'pulling' ? '?' : '!'}${other === null || state !== 'serving' ? '' : '+'}`,
        )
        .join(' ')}`.trimEnd(),
    )
    .join(' · ');
}

function stored({ observed }: Run): object {
  const shards = [...groupMachines(observed)].flatMap(([, machine]) => Object.values(machine.shards));
  return Object.fromEntries(shards.flatMap(({ data }) => Object.entries(toObject(data))));
}

const CLAIMS: { readonly [L in ScenarioId]: (run: Run) => void } = {
  'two-groups': (run) => {
    expect([answers(run, 'c1'), answers(run, 'c2')]).toEqual([['put a 1 → null'], ['put b 2 → null']]);
    expect(notes(run, 'installed')).toEqual([]);
  },
  'first-join': (run) => {
    expect(answers(run, 'c1')).toEqual(['put a 1 → null', 'get a → "1"']);
    expect(returns(run, 'c1')[0]).toBeGreaterThan(notes(run, 'config-made')[0]!.at);
    expect(notes(run, 'asks-for-map').length).toBeGreaterThan(2);
    expect(served(run)).toBe('g1: 0 1 2 3 · g2:');
  },
  'second-join': (run) => {
    expect(notes(run, 'config-made')).toMatchObject([{ with: { config: 1, by: 'join g2', moved: [2, 3] } }]);
    expect(notes(run, 'not-now')).toMatchObject([{ with: { group: 'g2', client: 'c2' } }]);
    const installed = notes(run, 'installed').at(-1)!.at;
    expect(notes(run, 'deleted').map(({ at }) => at > installed)).toEqual([true, true]);
    expect(answers(run, 'c2').at(-1)).toBe('put a 5 → null');
    expect(returns(run, 'c2').at(-1)).toBeGreaterThan(installed);
    // g3 is left for the user to add.
    expect(served(run)).toBe('g1: 0 1 · g2: 2 3 · g3:');
  },
  leave: (run) => {
    expect(notes(run, 'config-made')[0]!.with).toMatchObject({ by: 'leave g1', moved: [0, 1] });
    expect(served(run)).toMatch(/^g1: · g2: \d \d · g3: \d \d$/);
    expect(answers(run, 'c1').at(-1)).toBe('get b → "1"');
  },
  'stale-client': (run) => {
    expect(notes(run, 'wrong-group')).toMatchObject([{ with: { group: 'g2', client: 'c1', config: 1, asked: 0 } }]);
    expect(served(run)).toBe('g1: 0 2 3 · g2: 1');
    expect(answers(run, 'c1').at(-1)).toBe('put a 2 → null');
  },
  'leader-dies-pulling': (run) => {
    expect(notes(run, 'pulls')[0]!.node).toBe('n5');
    expect(notes(run, 'installed')).toMatchObject([{ node: 'n7', with: { group: 'g2', shard: 0, keys: 2 } }]);
    expect(notes(run, 'deleted')[0]!.at).toBeGreaterThan(notes(run, 'installed')[0]!.at);
    expect(answers(run, 'c1').at(-1)).toBe('get b → "1"');
  },
  'controller-partition': (run) => {
    expect(notes(run, 'config-made')[0]!.at).toBeGreaterThan(1_800);
    const meanwhile = returns(run, 'c1').filter((at) => at > 400 && at < 1_800);
    expect(meanwhile.length).toBeGreaterThan(15);
    expect(answers(run, 'c2')).toEqual(['join g3 → null']);
    expect(served(run)).toMatch(/g3: \d \d \d$/);
  },
  'hot-shard': (run) => {
    expect(served(run)).toBe('g1: 0 · g2: 1 2 3');
    expect([run.observed.load[0], run.observed.load[2]]).toEqual([3, 3]);
    expect(answers(run, 'c2').at(-1)).toBe('put d 3 → null');
  },
  'range-split': (run) => {
    expect(notes(run, 'config-made').map(({ with: { by } }) => by)).toEqual(['split 0 f', 'move 2 g2', 'merge 2']);
    expect(notes(run, 'installed')).toMatchObject([{ with: { group: 'g2', shard: 2, keys: 1 } }]);
    expect(answers(run, 'c1').slice(2)).toEqual(['get j → "3"', 'get j → "3"']);
    expect(served(run)).toBe('g1: 0 · g2: 2');
  },
  'ring-join': (run) => {
    const movers = notes(run, 'installed').map(({ with: { group } }) => group);
    expect(movers.length).toBeGreaterThan(1);
    expect(new Set(movers)).toEqual(new Set(['g3']));
  },
  transfer: (run) => {
    expect(answers(run, 'c2')).toEqual(['put b 10 → null', 'get a → "6"']);
    expect(notes(run, 'began')[0]).toMatchObject({ node: 'n3', with: { group: 'g2', participants: ['g1'] } });
    expect(notes(run, 'not-now').some(({ with: { client, why } }) => client === 'c2' && why === 'locked')).toBe(true);
  },
  'coordinator-dies': (run) => {
    expect(notes(run, 'voted')[0]!.at).toBeLessThan(375);
    const obeyed = notes(run, 'obeyed')[0]!;
    expect(obeyed.with).toMatchObject({ group: 'g1', outcome: 'commit', found: true });
    expect(obeyed.at).toBeGreaterThan(700);
    expect(run.moments.at(-1)!.world.nodes['n5']!.status).toBe('down');
    expect(answers(run, 'c2').at(-1)).toBe('get b → "14"');
  },
  'move-waits': (run) => {
    const waits = notes(run, 'config-waits')[0]!;
    expect(waits.with).toMatchObject({ group: 'g1', config: 1 });
    expect(notes(run, 'obeyed')[0]!.at).toBe(
      notes(run, 'config-applied').find(({ with: { group } }) => group === 'g1')!.at,
    );
    expect(answers(run, 'c2').at(-1)).toBe('get b → "14"');
    expect(served(run)).toBe('g1: 2 · g2: 0 1 3');
  },
  'needless-moves': (run) => {
    expect(notes(run, 'config-made')[0]!.with.moved.length).toBeGreaterThan(3);
  },
  'skipped-config': (run) => {
    expect(
      notes(run, 'config-applied')
        .filter(({ with: { group } }) => group === 'g3')
        .map(({ with: { config } }) => config),
    ).toEqual([2]);
  },
  'old-map': (run) => {
    expect(notes(run, 'map-newer').map(({ with: { config } }) => config)).toEqual([0, 1, 0]);
  },
  'two-owners': (run) => {
    expect(answers(run, 'c2')[1]).toBe('get a → null');
  },
  'lost-shard': (run) => {
    expect(served(run)).toBe('g1: 2 · g2: 0? 1 3');
    expect(answers(run, 'c1').at(-1)).toBe('get b → …');
  },
  'forgotten-session': (run) => {
    expect(answers(run, 'c1').at(-1)).toBe('get b → "122"');
  },
  'done-twice': (run) => {
    expect(answers(run, 'c1').at(-1)).toBe('get b → "122"');
  },
  'late-write': (run) => {
    expect(answers(run, 'c1')[1]).toBe('put b 2 → null');
  },
  'unlogged-vote': (run) => {
    expect(answers(run, 'c1').at(-1)).toBe('transfer a b 4 → {}');
  },
  'unlogged-decision': (run) => {
    expect(answers(run, 'c1').at(-1)).toBe('transfer a b 4 → {}');
  },
  'early-unlock': (run) => {
    expect(notes(run, 'not-now').filter(({ with: { why } }) => why === 'locked')).toEqual([]);
  },
  'forgotten-commit': (run) => {
    expect(stored(run)).toEqual({ a: '6', b: '10' });
  },
  'hasty-abort': (run) => {
    expect(notes(run, 'presumed')[0]).toMatchObject({ node: 'n6', with: { group: 'g2', to: 'g1' } });
    expect(notes(run, 'obeyed')[0]!.with).toMatchObject({ group: 'g1', outcome: 'abort', found: true });
    expect(Object.values(run.observed.outcomes)).toEqual(['commit']);
  },
  'late-request': (run) => {
    expect(stored(run)).toEqual({ a: '6', b: '18' });
  },
  'late-decision': (run) => {
    expect(notes(run, 'decided')[0]!.with).toMatchObject({ outcome: 'commit' });
    expect(answers(run, 'c1').at(-1)).toBe('get e → "22"');
  },
  'torn-transfer': (run) => {
    expect(stored(run)).toEqual({ a: '6', b: '10' });
  },
};

/** Scenarios in which clients also get non-linearizable results. */
const WRONG: readonly ScenarioId[] = [
  'two-owners',
  'forgotten-session',
  'done-twice',
  'forgotten-commit',
  'late-request',
  'late-decision',
  'torn-transfer',
];

test('a transaction decided after its client has moved on does not replace the later response', () => {
  const run = replayScenario<ShardedObserved>(sharded, 'late-decision', { off: [] });
  expect(notes(run, 'later-answer-kept')[0]!.with).toMatchObject({ client: 'c1', seq: 2, latest: 3 });
  expect(answers(run, 'c1').at(-1)).toBe('get e → "2"');
  expect(run.monitor!.wrong).toBeNull();
});

describe('each scenario ends as its description says', () => {
  sweep(SCENARIO_IDS)('%s', (id) => {
    const run = replayScenario<ShardedObserved>(sharded, id);
    CLAIMS[id](run);
    expectVerdict(sharded, id, run);
    expect(run.monitor!.lost).toBeNull();
    expect(run.monitor!.wrong !== null).toBe(WRONG.includes(id));
  });

  sweep(SCENARIO_IDS.filter((id) => sharded.scenarios.find((preset) => preset.id === id)!.violates !== null))(
    'no property is violated in %s with its rule on',
    (id) => expect(replayScenario(sharded, id, { off: [] }).violated).toEqual([]),
  );
});
