/**
 * Checks the sentences of a told run against the nodes' states. Sentences are built from notes, so this is an
 * independent check of their names and counts.
 */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Round } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { tell, type Told } from './story.ts';

/** Captures a list of nodes, such as 'n1, n2 and n3'. */
export const NODES = String.raw`((?:[a-z]\d+(?:, | and | or ))*[a-z]\d+)`;
export const NODE = String.raw`([a-z]\d+)`;

export const namesIn = (phrase: string): readonly NodeId[] => phrase.match(/\b[a-z]\d+\b/g) ?? [];

/** Applies `during` or `ever` to each node that a phrase names. */
export function forAll<S>(holds: Evidence<S>['during'], phrase: string, isTrue: (state: S) => boolean): boolean {
  return namesIn(phrase).every((node) => holds(node, isTrue));
}

/** The same run with a phrase replaced in its sentences, to show that a false claim is caught. */
export function withPlantedPhrase(told: Told, phrase: string, replacement: string): Told {
  return { ...told, rounds: told.rounds.map((round) => ({ ...round, text: round.text.replace(phrase, replacement) })) };
}

export interface Evidence<S> {
  readonly scenario: Scenario;
  readonly round: Round;
  /** The events of the round, and the world at its end. */
  readonly moments: readonly Moment[];
  readonly world: World;
  /** Whether a running node's state passes the test after some event of the round. */
  readonly during: (node: NodeId, isTrue: (state: S) => boolean) => boolean;
  /** The same for any event up to the end of the round. */
  readonly ever: (node: NodeId, isTrue: (state: S) => boolean) => boolean;
  /** Whether the first node sent the second a message of this type during the round. */
  readonly sent: (from: NodeId, to: NodeId, type: string) => boolean;
}

/** A pattern, and what must be true wherever a sentence matches it. `parts` are the pattern's groups. */
export type Claim<S> = readonly [pattern: string, isTrue: (evidence: Evidence<S>, ...parts: string[]) => boolean];

function evidenceOf<S>({ moments: all }: Told, scenario: Scenario, round: Round): Evidence<S> {
  const moments = all.slice(round.from, round.to + 1);
  const holdsIn = (some: readonly Moment[]) => (node: NodeId, isTrue: (state: S) => boolean) =>
    some.some(({ world }) => world.nodes[node]!.state !== null && isTrue(world.nodes[node]!.state as S));
  return {
    scenario,
    round,
    moments,
    world: all[round.to]!.world,
    during: holdsIn(moments),
    ever: holdsIn(all.slice(0, round.to + 1)),
    sent: (from, to, type) =>
      moments.some(
        ({ node, effects }) =>
          node === from &&
          effects.some(
            (one) => one.type === 'send' && one.to === to && (one.message as { type: string }).type === type,
          ),
      ),
  };
}

/** Returns the untrue phrases of a run, and adds the patterns that matched to `used`. */
export function untruePhrases<S>(
  told: Told,
  scenario: Scenario,
  claims: readonly Claim<S>[],
  used = new Set<string>(),
): readonly string[] {
  return told.rounds.flatMap((round) => {
    const text = [round.text, ...(round.details ?? [])].join(' ');
    return claims.flatMap(([pattern, isTrue]) =>
      [...text.matchAll(new RegExp(pattern, 'g'))].flatMap(([phrase, ...parts]) => {
        used.add(pattern);
        const evidence = evidenceOf<S>(told, scenario, round);
        return isTrue(evidence, ...parts) ? [] : [`seed ${scenario.seed}, event ${round.to}: ${phrase}`];
      }),
    );
  });
}

/** Tells each scenario until `after` ms past the end of its plan. `unused` lists the patterns that never matched. */
export async function checkSentences<S>(
  plugin: ProtocolPlugin,
  scenarios: readonly Scenario[],
  claims: readonly Claim<S>[],
  after: Millis = 1_000,
): Promise<{ readonly untrue: readonly string[]; readonly unused: readonly string[] }> {
  const used = new Set<string>();
  const untrue: string[] = [];
  for (const scenario of scenarios) {
    const told = await tell(plugin, scenario, (scenario.plan.at(-1)?.[0] ?? 0) + after);
    untrue.push(...untruePhrases(told, scenario, claims, used));
  }
  return { untrue, unused: claims.map(([pattern]) => pattern).filter((pattern) => !used.has(pattern)) };
}
