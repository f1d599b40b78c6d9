import { groupedQuantity } from '#base/english.ts';
import type { KnownViolation } from '#app/rule-lab/violation.ts';

export const en = {
  text: 'Every safety rule of every protocol, the law that it guards, and the shortest run known that breaks it once the rule is switched off.',
  close: 'Back to the run',
  search: 'Search rules, laws, sources',
  all: 'All',
  shown: (rules: number, of: number) => (rules === of ? `${of} rules` : `${rules} of ${of} rules`),
  /** Counts the rules with a known violation. */
  violated: (rules: number, of: number) =>
    rules === of ? 'a violation of each is known' : `a violation of ${rules} is known`,
  none: 'No rule has all of these words.',
  columns: { rule: 'Rule', property: 'Law that breaks', violation: 'Shortest violation known' },
  also: 'also guards',
  events: (events: number) => groupedQuantity(events, 'event'),
  choices: (choices: number) => groupedQuantity(choices, 'choice'),
  found: {
    search: 'exhaustive search',
    fuzz: 'fuzzing',
    lesson: 'a scenario varied',
    plan: 'a plan by hand',
  } satisfies Record<KnownViolation['found'], string>,
  foundText: {
    search: 'Every shorter schedule within the bounds of the search was tried.',
    fuzz: 'Found in a random test by chance, then made as small as it would go.',
    lesson: 'Found by varying a scenario of the lab, then made as small as it would go.',
    plan: 'Written by hand, then made as small as it would go.',
  } satisfies Record<KnownViolation['found'], string>,
  seconds: (seconds: number) => (seconds < 1 ? 'in under a second' : `in ${Math.round(seconds)} s`),
  seed: (seed: number) => `seed ${seed}`,
  unknown: 'None known yet: search for one.',
  watch: 'Watch',
  watchNamed: (rule: string) => `Watch the violation without “${rule}”`,
  searchNow: 'Search now',
  searchNamed: (rule: string) => `Search for a violation without “${rule}”`,
  coming: 'This protocol is being loaded.',
  failed: 'This protocol could not be loaded.',
  again: 'Try again',
};
