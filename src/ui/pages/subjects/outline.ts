/** What the page of a subject lists. It is derived from the subject's description and its plugin. */
import { addressOfScenario } from '#app/site/address/site-address.ts';
import { CLAIM_IDS, runsOf } from '#app/learn/claims/claims.ts';
import { claimStrings } from '#app/learn/claims/strings/en.ts';
import { COURSE } from '#app/learn/course/course.ts';
import { courseStrings } from '#app/learn/course/strings/en.ts';
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import { exerciseStrings } from '#app/learn/exercises/strings/en.ts';
import { partsOf, type Reference } from '#app/site/references/references.ts';
import { KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, presetNamed } from '#model/scenario-preset.ts';
import type { ScenarioGroup, Subject } from '#model/subject.ts';
import { scenarioMenu } from '#model/scenario-menu.ts';
import { claimAddress } from '#ui/shared/claim-address.ts';
import { subjectPageStrings } from './strings/en.ts';

export interface Link {
  readonly address: string;
  readonly title: string;
  readonly text?: string;
}

/** A guarantee or a limit, with the run that shows it if there is one. */
export interface Statement {
  readonly text: string;
  readonly run: Link | null;
}

export interface Outline {
  readonly summary: string;
  /** The address of the first scenario. */
  readonly start: string;
  /** The address of the placement tool, for key placement. */
  readonly lab?: string;
  readonly featured: readonly Link[];
  /** The other scenarios. */
  readonly groups: readonly { readonly group: ScenarioGroup; readonly scenarios: readonly Link[] }[];
  readonly guarantees: readonly Statement[];
  readonly limits: readonly Statement[];
  readonly rules: readonly Link[];
  readonly sources: readonly Reference[];
}

export function outlineOfProtocol(subject: Subject, plugin: ProtocolPlugin, language: Language): Outline {
  const strings = plugin.strings[language];
  const protocol = subject.name;
  const linkTo = (scenario: string): Link => ({
    address: addressOfScenario({ protocol, scenario, guided: true }),
    title: strings.scenarios[scenario]?.title ?? scenario,
    text: strings.scenarios[scenario]?.watch ?? '',
  });
  const linkToGuarantee = (scenario: string): Link => {
    const link = linkTo(scenario);
    const fails = presetNamed(plugin, scenario)?.violates != null;
    return fails ? { ...link, title: subjectPageStrings[language].withoutRule(link.title) } : link;
  };
  // The two lists are matched by position. If a translation has a different number of lines, omit the links rather than
  // risk wrong ones.
  const statements = (lines: readonly string[], runs: Subject['limits'] = [], link = linkTo): readonly Statement[] =>
    lines.map((text, index) => {
      const scenario = runs.length === lines.length ? runs[index] : null;
      return { text, run: scenario == null ? null : link(scenario) };
    });
  const first = openingScenario(plugin).id;
  const { featured, rest } = scenarioMenu(plugin.scenarios, subject);
  const cited = [...plugin.properties, ...plugin.rules, ...Object.values(plugin.notes)];
  return {
    summary: strings.promise,
    start: linkTo(first).address,
    featured: featured.map(({ id }) => linkTo(id)),
    groups: rest.map(({ group, presets }) => ({
      group,
      scenarios: presets.map(({ id }) => linkTo(id)),
    })),
    guarantees: statements(strings.survives, subject.guarantees, linkToGuarantee),
    limits: statements(strings.fails, subject.limits),
    rules: plugin.rules.map(({ id }) => ({
      address: `#/tools/safeguards/${protocol}?find=${id}`,
      title: strings.rules[id]?.title ?? id,
    })),
    sources: referencesIn(cited),
  };
}

/** The cited works, with the most often cited first. */
export function referencesIn(cited: readonly { readonly source: string }[]): readonly Reference[] {
  const all = cited.flatMap(({ source }) => partsOf(source)).flatMap(({ reference }) => reference ?? []);
  const count = (reference: Reference): number => all.filter((other) => other === reference).length;
  return [...new Set(all)].toSorted((a, b) => count(b) - count(a));
}

export type Teaching = { readonly [kind in 'lessons' | 'challenges' | 'myths']: readonly Link[] };

/** The lessons, challenges and myths whose runs belong to the subject. */
export function teachingOf({ name }: Subject, language: Language): Teaching {
  const { lessons } = courseStrings[language];
  const { challenges } = exerciseStrings[language];
  return {
    lessons: COURSE.filter(({ opens }) => (opens?.split('/')[0] ?? KEY_PLACEMENT.name) === name).map(({ id }) => ({
      address: `#lesson=${id}`,
      title: lessons[id].title,
      text: lessons[id].aim,
    })),
    challenges: CHALLENGES.filter(({ protocol }) => protocol === name).map(({ id }) => ({
      address: `#challenge=${id}`,
      title: challenges[id].title,
      text: challenges[id].task,
    })),
    myths: CLAIM_IDS.filter((id) =>
      runsOf(id).some(([, run]) => ('protocol' in run ? run.protocol : KEY_PLACEMENT.name) === name),
    ).map((id) => ({ address: claimAddress(id), title: claimStrings[language][id].claim })),
  };
}
