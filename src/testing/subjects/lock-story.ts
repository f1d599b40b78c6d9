/** Tests that all lock services share for their rounds. The files that call them are in the slow tier. */
import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import type { ResourceState } from '#protocols/shared/locks/node/resource.ts';
import { Draws, faultSchedule } from '#testing/generators/fault-schedules.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { checkSentences, untruePhrases, withPlantedPhrase, type Claim } from '#testing/narration/sentence-claims.ts';
import { scenarioTranscript, tellScenario } from '#testing/narration/story.ts';

/** The state of a server that keeps its locks in a Raft or Multi-Paxos log. */
export type WithStore<S> = { readonly log: { readonly machine: { readonly store: S } } };

/** How long a run goes on after the last line of its plan. */
const TAIL_MS = 1_500;

/** Two clients compete for a lock while the servers have random faults. In every other run, c1 is paused for long. */
function lockSchedule({ protocol, scenarios }: ProtocolPlugin, seed: number): Scenario {
  const { servers, config } = scenarios[0]!.scenario;
  const kind = { protocol: protocol.name, config: () => config, command: () => 'cycle x', sizes: [servers.length] };
  const scenario = faultSchedule({ ...kind, warmUp: 3_000 }, seed);
  const draws = new Draws(seed);
  const pause: readonly Planned[] = [
    [600 + draws.below(300), { type: 'pause', node: 'c1' }],
    [3_000 + draws.below(3_000), { type: 'resume', node: 'c1' }],
  ];
  const plan = [...scenarios[0]!.scenario.plan, ...scenario.plan, ...(seed % 2 === 0 ? pause : [])];
  return { ...scenario, plan: plan.toSorted(([a], [b]) => a - b) };
}

const CLAIMS: readonly Claim<Omit<ClientState, 'kind'> & Omit<ResourceState, 'kind'>>[] = [
  [String.raw`(c\d) asks for the lock x`, ({ during }, client) => during(client, (s) => s.current?.phase === 'asking')],
  [
    String.raw`(c\d) now thinks it holds x(?:, with fencing token (\d+))?`,
    ({ during }, client, token) =>
      during(client, ({ beliefs }) => beliefs['x']?.grant.token === (token === undefined ? null : Number(token))),
  ],
  [
    String.raw`(c\d) still thinks it holds`,
    ({ during }, client) => during(client, ({ beliefs }) => beliefs['x']?.doubt === false),
  ],
  [
    String.raw`The resource on (n\d) (accepts|refuses) (c\d)’s`,
    ({ during }, node, verb, client) =>
      during(node, ({ latest }) => latest[client]?.did === (verb === 'accepts' ? 'written' : 'refused')),
  ],
  [
    String.raw`(c\d) learns that its write succeeded`,
    ({ ever, scenario }, client) => ever(scenario.servers.at(-1)!, ({ latest }) => latest[client]?.did === 'written'),
  ],
];

/** `own` are the claims about the service's own sentences. The golden file lies beside the calling test. */
export function testLockStory<S>(plugin: ProtocolPlugin, own: readonly Claim<S>[]): void {
  const claims = [...CLAIMS, ...own] as readonly Claim<S>[];

  test('the opening scenario reads as recorded, in at most 15 rounds', async () => {
    const transcript = await scenarioTranscript(plugin, 'two-clients');
    await expect(transcript).toMatchFileSnapshot('testdata/two-clients.txt');
    expect(transcript.match(/^ *\d+ +\d+ ms/gm)!.length).toBeLessThanOrEqual(15);
  });

  test('a paused holder is told as two holders, and a wrong name is caught', async () => {
    const { scenario } = presetOf(plugin, 'paused-holder');
    const told = await tellScenario(plugin, 'paused-holder');
    const text = told.rounds.map((round) => round.text).join('\n');
    expect(text).toMatch(/c2 now thinks it holds x.* c1 still thinks it holds x too\.[^]*refuses c1’s write/);
    expect(untruePhrases(told, scenario, claims)).toEqual([]);
    const planted = withPlantedPhrase(told, 'accepts c2’s', 'accepts c1’s');
    expect(untruePhrases(planted, scenario, claims)).toEqual([expect.stringContaining('accepts c1’s')]);
  });

  test('names and tokens agree with the nodes’ states in 4 random runs', async () => {
    const schedules = Array.from({ length: 4 }, (_, index) => lockSchedule(plugin, index + 1));
    expect(await checkSentences(plugin, schedules, claims, TAIL_MS)).toEqual({ untrue: [], unused: [] });
  });
}
