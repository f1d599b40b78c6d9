/** @module-tag slow */
import { expect, test } from 'vitest';
import { transcriptOf } from '#app/narration/rounds/transcript.ts';
import { parsePlan } from '#model/text.ts';
import sharded from '#protocols/sharded/index.ts';
import { shardOf } from '#protocols/sharded/node/layout.ts';
import type { GroupMachine, Machine, State } from '#protocols/sharded/node/state.ts';
import { faultSchedule, type ScheduleKind } from '#testing/fault-schedules.ts';
import { presetOf } from '#testing/scenario-run.ts';
import { checkSentences, type Claim, type Evidence } from '#testing/sentence-claims.ts';
import { scenarioTranscript, tell } from '#testing/story.ts';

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

test.each(['lost-shard', 'two-owners'])(
  'the conclusion of %s names neither a lost key nor an unknown write',
  async (id) => {
    const transcript = await scenarioTranscript(sharded, id);
    expect(transcript).toContain('is violated');
    expect(transcript).not.toMatch(/cannot determine|now serves shard \d \(key/);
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
