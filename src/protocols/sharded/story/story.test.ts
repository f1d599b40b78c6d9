/** @module-tag slow */
import { expect, test } from 'vitest';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import { parsePlan } from '#model/text.ts';
import sharded from '#protocols/sharded/index.ts';
import { shardOf } from '#protocols/sharded/node/layout.ts';
import type { GroupMachine, Machine, Message, Move, State } from '#protocols/sharded/node/state.ts';
import { notesIn } from '#protocols/shared/kit/story/find-notes.ts';
import { faultSchedule, type ScheduleKind } from '#testing/generators/fault-schedules.ts';
import { consecutiveSeeds } from '#testing/checkers/random-checks.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { checkSentences, type Claim, type Evidence } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tell, type Told } from '#testing/narration/story.ts';

test.each(['two-groups', 'stale-client', 'coordinator-dies'])('the scenario %s reads as recorded', async (id) => {
  await expect(await scenarioTranscript(sharded, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
});

const SHARDED: ScheduleKind = {
  protocol: 'sharded',
  sizes: [6],
  warmUp: 900,
  config: () => ({ shards: 4 }),
  command: (count, draws) =>
    draws.pick([`put a ${count}; put b ${count}`, `move ${draws.below(4)} g${1 + draws.below(2)}`, 'join g3']),
};

const SHARDS = String.raw`shards? ((?:\d(?:, | and ))*\d)`;

const replicaOf = (state: State, group: string) => (state.kind === 'server' ? state.groups[group] : undefined);

/** Whether a replica of the group had a matching state machine during the round. */
const inReplica = ({ during, scenario }: Evidence<State>, group: string, isTrue: (machine?: Machine) => boolean) =>
  scenario.servers.some((node) => during(node, (state) => isTrue(replicaOf(state, group)?.machine)));
const inGroup = (evidence: Evidence<State>, group: string, isTrue: (machine: GroupMachine) => boolean) =>
  inReplica(evidence, group, (machine) => machine?.kind === 'group' && isTrue(machine));
const areAll = (evidence: Evidence<State>, group: string, ids: string, state: string | undefined) =>
  ids.match(/\d/g)!.every((id) => inGroup(evidence, group, ({ shards }) => shards[+id]?.state === state));

const CLAIMS: readonly Claim<State>[] = [
  [
    String.raw`(c\d) learns that (\w) is in shard (\d), which (?:is assigned to )?(g\d)`,
    ({ during }, client, key, shard, group) =>
      during(client, (state) => {
        const map = state.kind === 'client' ? state.map : null;
        return map !== null && shardOf(map, key) === +shard && map.owners[+shard] === group;
      }),
  ],
  [String.raw`is in shard (\d), which (g\d) serves`, (all, shard, group) => areAll(all, group, shard, 'serving')],
  [
    String.raw`For “([^”]+)”, the controller creates configuration (\d+)`,
    (evidence, command, number) =>
      inReplica(
        evidence,
        'g0',
        (machine) => machine?.kind === 'controller' && machine.configs[+number]?.by === command,
      ),
  ],
  [
    `(g\\d) applies configuration \\d+(?:,| and) stops serving ${SHARDS}`,
    (all, group, ids) => areAll(all, group, ids, 'leaving'),
  ],
  [`(g\\d) has stored ${SHARDS}`, (all, group, ids) => areAll(all, group, ids, 'serving')],
  [`(g\\d) deletes its old copy of ${SHARDS}`, (all, group, ids) => areAll(all, group, ids, undefined)],
  [
    String.raw`(g\d) coordinates (c\d)’s transaction`,
    (evidence, group, client) =>
      inGroup(evidence, group, ({ coordinating }) => Object.values(coordinating).some((one) => one.client === client)),
  ],
  [
    String.raw`(g\d) votes yes`,
    (evidence, group) => inGroup(evidence, group, ({ prepared }) => Object.keys(prepared).length > 0),
  ],
  [
    String.raw`(n\d) becomes the leader of (g\d)`,
    ({ during }, node, group) => during(node, (state) => replicaOf(state, group)?.leading != null),
  ],
];

test('names and shards agree with the replicas’ states in 15 random runs', async () => {
  const schedules = Array.from({ length: 15 }, (_, index) => faultSchedule(SHARDED, index + 1));
  expect(await checkSentences(sharded, schedules, CLAIMS, 1_500)).toEqual({ untrue: [], unused: [] });
});

/** The shards that a sentence names, each after the index of its round. */
function shardsTold({ rounds }: Told, verb: string): readonly (readonly [round: number, shard: string])[] {
  const pattern = new RegExp(String.raw`${verb} shards? ((?:\d+(?:, | and ))*\d+)`, 'g');
  return rounds.flatMap(({ text }, round) =>
    [...text.matchAll(pattern)].flatMap(([, ids]) => ids!.match(/\d+/g)!.map((shard) => [round, shard] as const)),
  );
}

const MOVES = [
  ['1s request c1 join g3', {}],
  ['1s request c1 leave g2', { shards: 32 }],
  ['1s request c1 join g3', { replicas: 1 }],
  ['1s request c1 leave g1 / 1200ms crash n1 / 1600ms restart n1', { joined: 3 }],
] as const;

test.each(MOVES)(
  'after “%s” with %j, the rounds report each shard’s arrival before its deletion',
  async (plan, config) => {
    for (const seed of consecutiveSeeds(8, 1)) {
      const lines = parsePlan(plan.replaceAll(' / ', '\n'));
      const told = await tell(sharded, { ...faultSchedule(SHARDED, seed), config, plan: lines }, 4_000);
      const moved = new Set(notesIn<Move>(told.moments, 'installed').map(({ shard }) => String(shard)));
      const stored = shardsTold(told, 'has stored');
      const unexplained = shardsTold(told, 'deletes its old copy of').filter(
        ([round, shard]) => !stored.some(([earlier, other]) => other === shard && earlier <= round),
      );
      expect(moved.size).toBeGreaterThan(1);
      expect({ seed, stored: new Set(stored.map(([, shard]) => shard)), unexplained }).toEqual({
        seed,
        stored: moved,
        unexplained: [],
      });
    }
  },
);

test('the rounds name every shard that crosses the network, and the conclusion says only which have arrived', async () => {
  for (const seed of consecutiveSeeds(8, 1)) {
    const told = await tell(
      sharded,
      { ...faultSchedule(SHARDED, seed), config: {}, plan: parsePlan(MOVES[0][0]) },
      4_000,
    );
    const named = shardsTold(told, 'the data of').map(([, shard]) => Number(shard));
    const sent = told.moments.flatMap(({ packet }) => {
      const message = packet?.message as Message | undefined;
      return message?.type === 'Shard' ? [message.shard] : [];
    });
    expect(named).toEqual(expect.arrayContaining(sent));
    expect(told.ending.text).toBe('The move is complete, and g3 has received shards 7, 8 and 9.');
  }
});

test.each(['lost-shard', 'two-owners'])(
  'the conclusion of %s names neither a lost key nor an unknown write',
  async (id) => {
    const transcript = await scenarioTranscript(sharded, id);
    expect(transcript).toContain('is violated');
    expect(transcript).not.toMatch(/cannot determine|has received shard \d \(key/);
  },
);

test('a prepared transfer whose coordinator has crashed is in doubt', async () => {
  const { scenario } = presetOf(sharded, 'transfer');
  const plan = [...scenario.plan, ...parsePlan('325ms crash n3')];
  const transcript = transcriptOf(await tell(sharded, { ...scenario, plan }, 12_000), 'en');
  expect(transcript).toContain('“transfer a b 4” is in doubt');
});

test('a group that aborts too early, but commits once in the end, is not said to break atomicity', async () => {
  const { scenario, until } = presetOf(sharded, 'hasty-abort');
  const transcript = transcriptOf(await tell(sharded, scenario, until), 'en');
  expect(transcript).toContain('Decisions are logged before they are sent');
  expect(transcript).not.toContain('Transactions are atomic');
});
