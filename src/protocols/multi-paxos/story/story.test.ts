/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import type { Scenario } from '#model/trace.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import { promisedAt } from '#protocols/multi-paxos/node/acceptor.ts';
import { inSlot } from '#protocols/multi-paxos/node/slots.ts';
import type { ServerState, Value } from '#protocols/multi-paxos/node/state.ts';
import { valueText } from '#protocols/multi-paxos/node/value-text.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { multiPaxosSchedules } from '#testing/generators/paxos-schedules.ts';
import { checkSentences, forAll, namesIn, NODES, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript } from '#testing/narration/story.ts';

test('the opening scenario reads as recorded', async () => {
  await expect(await scenarioTranscript(multiPaxos, 'one-write')).toMatchFileSnapshot('testdata/one-write.txt');
});

const isWrite = (value: Value | null | undefined, number: string) =>
  value != null && valueText(value) === `put x ${number}`;
const hasAccepted = (number: string, slot: string) => (state: ServerState) =>
  isWrite(inSlot(state.accepted, +slot)?.value, number);
const hasLearned = (number: string, slot: string) => (state: ServerState) =>
  isWrite(inSlot(state.decided, +slot), number);
const isMajority = (phrase: string, { servers }: Scenario) => 2 * namesIn(phrase).length > servers.length;

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    `${NODES} promises? to reject ballots below (\\d+:n\\d)(?: in slot (\\d+))?`,
    ({ during }, nodes, ballot, slot) =>
      forAll(during, nodes, (state) => ballotLabel(promisedAt(state, Number(slot) || 0)) === ballot),
  ],
  [
    `(n\\d) becomes the leader with promises from (itself(?:(?:, | and )n\\d)+)`,
    ({ during, ever, scenario }, node, nodes) =>
      isMajority(nodes.replace('itself', node), scenario) &&
      forAll(
        during,
        node,
        ({ role, ballot }) => role === 'leading' && forAll(ever, nodes, ({ promised }) => promised === ballot),
      ),
  ],
  [
    String.raw`(n\d) (?:has enough promises, and )?asks the acceptors to accept x = (\d) in slot (\d+)`,
    ({ during }, node, number, slot) =>
      forAll(during, node, ({ proposals }) => isWrite(proposals[+slot]?.value, number)),
  ],
  [
    `${NODES} accepts? x = (\\d) in slot (\\d+)`,
    ({ during }, nodes, number, slot) => forAll(during, nodes, hasAccepted(number, slot)),
  ],
  [
    `(n\\d) counts votes from (itself(?:(?:, | and )n\\d)+), so x = (\\d) is chosen in slot (\\d+)`,
    ({ during, ever, scenario }, node, nodes, number, slot) =>
      isMajority(nodes.replace('itself', node), scenario) &&
      forAll(ever, nodes.replace('itself', node), hasAccepted(number, slot)) &&
      forAll(during, node, hasLearned(number, slot)),
  ],
  [
    `${NODES} learns? that x = (\\d) is chosen in slot (\\d+)`,
    ({ during }, nodes, number, slot) => forAll(during, nodes, hasLearned(number, slot)),
  ],
];

describe('names and counts agree with the servers’ states', () => {
  const check = (count: number) => checkSentences(multiPaxos, multiPaxosSchedules(count), CLAIMS);

  test('in 3 random runs', async () => expect((await check(3)).untrue).toEqual([]));

  test('in 25 random runs, which use every kind of sentence', async () => {
    expect(await check(25)).toEqual({ untrue: [], unused: [] });
  });
});
