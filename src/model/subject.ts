/**
 * A subject is something that the site has a page about: a protocol, or key placement. Its description is small and loads
 * without the plugin, so that the home page, the menus and the search can list every subject cheaply.
 */
import type { Localized } from './language.ts';

/** In the order of the home page. A new family needs a name and a picture, and the compiler reports where. */
export const FAMILIES = ['consensus', 'replication', 'transactions', 'partitioning', 'locks', 'systems'] as const;
export type Family = (typeof FAMILIES)[number];

export const SCENARIO_GROUPS = ['stories', 'basics', 'failures', 'bugs', 'advanced'] as const;
export type ScenarioGroup = (typeof SCENARIO_GROUPS)[number];

export interface SubjectStrings {
  /** The same as the name in the plugin's strings. */
  readonly title: string;
  /** The question that the subject answers. */
  readonly question: string;
  /** Other words that people search for, such as abbreviations and products. */
  readonly aliases: readonly string[];
  /** The label of the link to `SubjectDescription.tool`. */
  readonly tool?: string;
  /** Features of the real systems that users may look for and that the lab lacks, one short line each, in plain text. */
  readonly notModelled?: readonly string[];
}

/** What a protocol's `subject.ts` exports as `subject`. Scenarios are given by their ids. */
export interface SubjectDescription {
  readonly strings: Localized<SubjectStrings>;
  /** The address of a page that goes with the subject. */
  readonly tool?: string;
  /** The product that the subject's reference page compares it with. */
  readonly comparedWith?: string;
  /** The scenario that plays in the live picture. The default is the first one. */
  readonly picture?: string;
  /** The scenarios that follow the stories, or else the first scenario, in a short menu. The default is all of them. */
  readonly featured?: readonly string[];
  /** The scenarios that `defaultGroup` would put in the wrong group. */
  readonly groups?: { readonly [group in ScenarioGroup]?: readonly string[] };
  /** For each line of the plugin's `survives`, the scenario that shows it, or null if there is none. */
  readonly guarantees?: readonly (string | null)[];
  /** The same for the lines of `fails`. */
  readonly limits?: readonly (string | null)[];
}

export interface Subject extends SubjectDescription {
  /** The subject's page has the address `#/name`. */
  readonly name: string;
  readonly family: Family;
}
