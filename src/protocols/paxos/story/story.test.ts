import { describe, expect, test } from 'vitest';
import { presetNamed } from '#model/scenario-preset.ts';
import type { World } from '#model/world.ts';
import paxos from '#protocols/paxos/index.ts';
import type { ServerState, State } from '#protocols/paxos/node/state.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { paxosSchedules } from '#testing/generators/paxos-schedules.ts';
import {
  checkSentences,
  forAll,
  namesIn,
  NODES,
  untruePhrases,
  withPlantedPhrase,
  type Claim,
} from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tellScenario } from '#testing/narration/story.ts';
import { sweep } from '#testing/vitest/sweep.ts';

sweep(['choosing-a-value', 'proposer-crashes', 'duelling-proposers'])('the story %s reads as recorded', async (id) => {
  await expect(await scenarioTranscript(paxos, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
});

test('the duel ends with a calm sentence within 12 presses', { tags: 'slow' }, async () => {
  const { rounds, ending } = await tellScenario(paxos, 'duelling-proposers');
  expect(rounds.length).toBeLessThan(12);
  expect(ending.text).toContain('n1 and n2 keep preempting each other');
});

const BALLOT = String.raw`(\d+:n\d)`;

const hasVoted = (value: string, ballot: string) => (state: ServerState) =>
  state.vVal === value && ballotLabel(state.vBal) === ballot;
const rolesIn = ({ nodes }: World) =>
  Object.values(nodes)
    .map(({ state }) => state as State | null)
    .find((state) => state?.kind === 'server')!.roles;
/** The schedules use no grid, so a quorum is a number. */
const needed = (world: World, phase: 'phase1' | 'phase2') => rolesIn(world)[phase] as number;
/** Captures a list of nodes that may begin with 'itself'. */
const GROUP = String.raw`((?:(?:n\d|itself)(?:, | and ))*(?:n\d|itself))`;
const withSelf = (phrase: string, node: string) => phrase.replace('itself', node);

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    `(n\\d) (?:hears from no leader, so it takes over and |tries again: it )?starts ballot ${BALLOT}`,
    ({ during }, node, ballot) => forAll(during, node, (state) => ballotLabel(state.ballot) === ballot),
  ],
  [
    `${NODES} promises? to reject ballots below ${BALLOT}(, and ha(?:s|ve) accepted nothing)?`,
    ({ during }, nodes, ballot, nothing) =>
      forAll(
        during,
        nodes,
        ({ promised, vVal }) => ballotLabel(promised) === ballot && (nothing === undefined || vVal === null),
      ),
  ],
  [
    `${NODES} reports? having accepted (\\w+)`,
    ({ during }, nodes, value) => forAll(during, nodes, ({ vVal }) => vVal === value),
  ],
  [
    `(n\\d) has (?:a promise|promises) from ${GROUP}. No value was reported, so it proposes (\\w+)`,
    ({ during, world }, node, nodes, value) =>
      namesIn(withSelf(nodes, node)).length >= needed(world, 'phase1') &&
      forAll(
        during,
        node,
        (state) =>
          state.value === value &&
          state.promises.every(({ vVal }) => vVal === null) &&
          state.promises
            .map(({ from }) => from)
            .toSorted()
            .join() === namesIn(withSelf(nodes, node)).toSorted().join(),
      ),
  ],
  [
    String.raw`In the promises? from ${NODES}, (\w+) has the highest ballot \(${BALLOT}\), so (n\d) must`,
    ({ during }, nodes, value, ballot, node) =>
      forAll(during, node, ({ promises, value: proposed }) => {
        const [highest] = promises.toSorted((a, b) => b.vBal - a.vBal);
        const senders = promises.map(({ from }) => from).toSorted();
        return (
          proposed === value &&
          highest?.vVal === value &&
          ballotLabel(highest.vBal) === ballot &&
          senders.join() === namesIn(nodes).join()
        );
      }),
  ],
  [
    `${NODES} accepts? (\\w+) in ballot ${BALLOT}.( With a)?`,
    ({ during, ever, world }, nodes, value, ballot, isChosen) => {
      const { acceptors } = rolesIn(world);
      const voters = acceptors.filter((node) => forAll(ever, node, hasVoted(value, ballot)));
      return (
        forAll(during, nodes, hasVoted(value, ballot)) &&
        (isChosen === undefined || voters.length >= needed(world, 'phase2'))
      );
    },
  ],
  [
    `${NODES} (?:rejects?|refuses? to accept \\w+ in) ballot \\S+ having promised ${BALLOT}`,
    ({ during }, nodes, ballot) => forAll(during, nodes, ({ promised }) => ballotLabel(promised) === ballot),
  ],
  [
    `(n\\d) counts (?:a vote|votes) from ${GROUP}, and learns that (\\w+) is chosen`,
    ({ during, ever, world }, node, voters, value) =>
      namesIn(withSelf(voters, node)).length >= needed(world, 'phase2') &&
      forAll(
        during,
        node,
        ({ chosen }) =>
          chosen?.value === value && forAll(ever, withSelf(voters, node), hasVoted(value, ballotLabel(chosen.ballot))),
      ),
  ],
  [
    `${NODES} (?:learns? from n\\d|each count votes from a \\w+, and learn) that (\\w+) is chosen`,
    ({ during }, nodes, value) => forAll(during, nodes, ({ chosen }) => chosen?.value === value),
  ],
  [
    '(?:With|votes from) a majority',
    ({ world }) => rolesIn(world).phase2 === (rolesIn(world).acceptors.length >> 1) + 1,
  ],
  [
    '^',
    ({ round: { quorum }, world }) =>
      quorum === undefined ||
      (quorum.of === rolesIn(world).acceptors.length &&
        [rolesIn(world).phase1, rolesIn(world).phase2].includes(quorum.need) &&
        quorum.nodes.every((node) => rolesIn(world).acceptors.includes(node))),
  ],
];

describe('names and counts agree with the servers’ states', () => {
  const check = (count: number) => checkSentences(paxos, paxosSchedules(count), CLAIMS);

  test('in 5 random runs', async () => expect((await check(5)).untrue).toEqual([]));

  test('in 80 random runs, which use every kind of sentence', { tags: 'slow' }, async () => {
    expect(await check(80)).toEqual({ untrue: [], unused: [] });
  });

  test('a sentence that names the wrong acceptor is caught', async () => {
    const { scenario } = presetNamed(paxos, 'proposer-crashes')!;
    const told = withPlantedPhrase(
      await tellScenario(paxos, 'proposer-crashes'),
      'from n3 and n4, tea',
      'from n3 and n5, tea',
    );
    expect(untruePhrases(told, scenario, CLAIMS)).toEqual([expect.stringContaining('from n3 and n5, tea')]);
  });
});

test('the conclusion names both values if one ballot chooses two', { tags: 'slow' }, async () => {
  const { ending } = await tellScenario(paxos, 'two-values');
  expect(ending.text).toBe('Both tea and cake are chosen, because n1 proposed two values in one ballot.');
});
