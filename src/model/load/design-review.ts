/** What a measurable plugin concludes about a design: its risks, and tests that it passes or fails. */
import type { Millis } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';

/** A ready-made design. Its title and description are in `Measurable.titles`, under `design/ID`. */
export interface Design {
  readonly id: string;
  /** The settings that differ from the defaults. They include the load, so a design can be run as it is. */
  readonly settings: Scenario['config'];
}

/** A risk that follows from the settings. */
export interface DesignWarning {
  readonly id: string;
  readonly text: Sentence;
  /** The keys of the settings that cause it. A form can show the warning beside the first one. */
  readonly settings: readonly string[];
  /** The id of the experiment that shows the risk. */
  readonly experiment: string;
}

export const CHECKLIST_KINDS = ['functional', 'performance', 'stability', 'recovery'] as const;
export type ChecklistKind = (typeof CHECKLIST_KINDS)[number];

/** Plain data. Measuring it again gives the same report, so it can be opened like any other run. */
export interface ChecklistRun {
  readonly scenario: Scenario;
  readonly until: Millis;
  readonly warmUp: Millis;
}

export interface ChecklistResult {
  readonly passed: boolean;
  /** The measured numbers. */
  readonly text: Sentence;
  /** The index of the run that decided the result, which is the one to open. */
  readonly run: number;
}

/** A test of a design. `R` is the report of a measured run. */
export type ChecklistItemOf<R> = {
  readonly id: string;
  readonly kind: ChecklistKind;
  readonly title: Sentence;
  /** What the test does, and when it passes. */
  readonly criterion: Sentence;
} & (
  | {
      readonly notApplicable: null;
      /** At least one. */
      readonly runs: readonly ChecklistRun[];
      /** Takes one report per run, in the same order. It never passes a run that stopped early or served nothing. */
      evaluate(reports: readonly R[]): ChecklistResult;
    }
  /** Why the design cannot take the test. The item has then neither passed nor failed. */
  | { readonly notApplicable: Sentence }
);

/** What limited a run. */
export interface Bottleneck {
  readonly text: Sentence;
  /** The node to highlight. It is null if no single node is the limit. */
  readonly node: string | null;
  /** False if no part of the system was found to be at its limit. */
  readonly saturated: boolean;
  /** True if the text refers to a sweep, because the run does not show how much more load the system can take. */
  readonly suggestsSweep: boolean;
}
