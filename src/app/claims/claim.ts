/** A common claim about distributed systems, and the runs that test it. Its texts stand in `strings/`. */
import type { ExampleId } from '#app/placement/examples.ts';
import type { Goal } from '#model/guide.ts';
import type { Scenario } from '#model/trace.ts';

/** A run that no protocol has as a scenario. Every message takes 10 ms. */
export interface OwnScenario {
  readonly servers: number;
  readonly clients?: number;
  readonly config?: Scenario['config'];
  readonly plan: string;
}

export interface RunEvidence {
  readonly protocol: string;
  /** A string names a scenario of the protocol. */
  readonly scenario: string | OwnScenario;
  /** It opens at the first event that meets this goal. */
  readonly at: Goal;
}

/** An example of the placement lab, after a node has joined if one is named. */
export interface PlacementEvidence {
  readonly example: ExampleId;
  readonly joins?: string;
}

export type Evidence = RunEvidence | PlacementEvidence;

export const TOPICS = ['paxos', 'logs', 'costs', 'consistency', 'locks', 'placement'] as const;
export type Topic = (typeof TOPICS)[number];

export interface Claim {
  readonly topic: Topic;
  /** The protocol whose glossary explains its words. */
  readonly glossary: string;
  readonly runs: { readonly [name: string]: Evidence };
}
