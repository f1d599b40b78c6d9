import { describe, expect, test } from 'vitest';
import type { Table } from '#base/table.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type { ServerState } from '#protocols/two-phase/node/state.ts';
import { twoPhaseSchedules } from '#testing/generators/commit-schedules.ts';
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

test.each(['all-or-nothing', 'participant-crashes', 'blocked-participants'])(
  'the story %s reads as recorded',
  async (id) => {
    await expect(await scenarioTranscript(twoPhase, id)).toMatchFileSnapshot(`testdata/${id}.txt`);
  },
);

test('Paxos Commit commits because every yes was chosen, and not for lack of a no', async () => {
  const { rounds, moments } = await tellScenario(twoPhase, 'paxos-commit');
  const { node, world } = moments.find(({ effects }) =>
    effects.some((one) => one.type === 'note' && one.note === 'takeover-decides'),
  )!;
  expect(rounds.find(({ to }) => to >= world.seq)!.text).toContain(
    `A majority of the acceptors has accepted every participant’s yes, so ${node} decides to commit`,
  );
});

/** Captures the client, if the sentence names one. */
const WHOSE = String.raw`(?: (?:on |of )?(?:the|(c\d)’s(?: earlier)?) transaction)?`;
const KEYS = '((?:[w-z](?:, | and ))*[w-z])';

const keysIn = (phrase: string): readonly string[] => phrase.match(/\b[w-z]\b/g) ?? [];
const of = <T extends { readonly tid: string }>(client: string | undefined, table: Table<T> | readonly T[]) =>
  (Object.values(table) as T[]).filter(({ tid }) => tid.startsWith(client ?? 'c'));
const isIn = (phase: string, client?: string) => (state: ServerState) =>
  of(client, state.participating).some((part) => part.phase === phase);
const hasFinished = (outcome: string, client?: string) => (state: ServerState) =>
  state.finished.some(([tid, finish]) => tid.startsWith(client ?? 'c') && finish === outcome);

const CLAIMS: readonly Claim<ServerState>[] = [
  [
    String.raw`(n\d) splits (c\d)’s transaction [^.]+ among ${NODES}`,
    ({ during }, node, client, nodes) =>
      forAll(during, node, (state) =>
        of(client, state.coordinating).some((one) => one.participants.join() === namesIn(nodes).join()),
      ),
  ],
  [
    `${NODES} locks? ${KEYS} and works? out`,
    ({ during }, nodes, keys) =>
      forAll(during, nodes, isIn('working')) &&
      keysIn(keys).every((key) =>
        namesIn(nodes).some((node) => forAll(during, node, ({ locks }) => (locks[key]?.held.length ?? 0) > 0)),
      ),
  ],
  [
    `(n\\d) asks ${NODES} whether (?:it|they) can commit${WHOSE}`,
    ({ during }, node, nodes, client) =>
      forAll(during, node, (state) =>
        of(client, state.coordinating).some(
          ({ phase, participants }) => phase === 'voting' && participants.join() === namesIn(nodes).join(),
        ),
      ),
  ],
  [
    `${NODES} syncs? \\w+ parts? to disk and votes? yes${WHOSE}`,
    ({ during }, nodes, client) => forAll(during, nodes, isIn('prepared', client)),
  ],
  [
    `${NODES} voted yes(?: and n\\d only read)?, so (n\\d) decides to commit${WHOSE}`,
    ({ during, ever, round: { quorum } }, nodes, node, client) =>
      (quorum === undefined || quorum.have >= quorum.need) &&
      forAll(ever, nodes, isIn('prepared', client)) &&
      forAll(during, node, ({ log }) =>
        of(client, log).some((record) => record.kind === 'commit' && record.by === 'coordinator'),
      ),
  ],
  [
    `(n\\d) voted no, so n\\d decides to abort${WHOSE}`,
    ({ ever }, node, client) => forAll(ever, node, hasFinished('abort', client)),
  ],
  [
    `(n\\d) gets no (vote|response) from ${NODES} in time`,
    ({ ever }, node, what, nodes) =>
      forAll(ever, node, (state) =>
        Object.values(state.coordinating).some(({ participants, worked, votes }) => {
          const done = what === 'vote' ? votes.map(([voter]) => voter) : worked;
          return participants.filter((one) => !done.includes(one)).join() === namesIn(nodes).join();
        }),
      ),
  ],
  [
    `${NODES} (?:learns? the outcome from n\\d, and )?(commit|abort)s?${WHOSE}(?: and release|\\.)`,
    ({ during }, nodes, outcome, client) => forAll(during, nodes, hasFinished(outcome, client)),
  ],
  [
    `${NODES} voted yes${WHOSE} and may not decide alone`,
    ({ during }, nodes, client) => forAll(during, nodes, isIn('prepared', client)),
  ],
  [
    `${NODES} can hear from no server that knows the outcome${WHOSE}\\. ${KEYS} stays? locked`,
    ({ during }, nodes, client, keys) =>
      forAll(during, nodes, isIn('prepared', client)) &&
      keysIn(keys).every((key) =>
        namesIn(nodes).some((node) => forAll(during, node, ({ locks }) => (locks[key]?.held.length ?? 0) > 0)),
      ),
  ],
  [
    `(n\\d) (?:has no acknowledgement from ${NODES}|is still waiting for ${NODES} to acknowledge)`,
    ({ during }, node, ...lists) =>
      forAll(during, node, (state) =>
        Object.values(state.coordinating).some(
          ({ recipients, acks }) =>
            recipients.filter((one) => !acks.includes(one)).join() === namesIn(lists.join()).join(),
        ),
      ),
  ],
];

describe('names and counts agree with the servers’ states', () => {
  const check = (count: number) => checkSentences(twoPhase, twoPhaseSchedules(count), CLAIMS, 1_500);

  test('in 10 random runs', async () => expect((await check(10)).untrue).toEqual([]));

  test('in 100 random runs, which use every kind of sentence', { tags: 'slow' }, async () => {
    expect(await check(100)).toEqual({ untrue: [], unused: [] });
  });

  test('a sentence that counts a crashed participant is caught', async () => {
    const { scenario } = presetNamed(twoPhase, 'participant-crashes')!;
    const told = withPlantedPhrase(
      await tellScenario(twoPhase, 'participant-crashes'),
      'n2 and n4 commit',
      'n2 and n3 commit',
    );
    expect(untruePhrases(told, scenario, CLAIMS)).toEqual([expect.stringContaining('n2 and n3 commit')]);
  });
});
