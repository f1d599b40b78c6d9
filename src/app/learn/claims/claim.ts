/** A common myth about distributed systems, and the runs that disprove it. Its text is in `strings/`. */
import type { ExampleId } from '#app/tool-pages/placement/examples.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Scenario } from '#model/trace.ts';

/** A scenario defined only for a myth. Every message takes 10 ms. */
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
  /** The run opens at the first event that meets this goal. */
  readonly at: Goal;
}

/** An example from the placement tool. If `joins` is set, that node is added first. */
export interface PlacementEvidence {
  readonly example: ExampleId;
  readonly joins?: string;
}

export type Evidence = RunEvidence | PlacementEvidence;

export const TOPICS = ['paxos', 'logs', 'costs', 'consistency', 'locks', 'placement'] as const;
export type Topic = (typeof TOPICS)[number];

export interface Claim {
  readonly topic: Topic;
  /** The protocol whose glossary explains the myth's terms. */
  readonly glossary: string;
  readonly runs: { readonly [name: string]: Evidence };
}
