import { groupedQuantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  text: 'A rule is a part of a protocol that you can switch off. Each one has a run that shows what goes wrong without it.',
  subject: 'Subject',
  search: 'Filter rules',
  all: 'All subjects',
  shown: (shown: number, of: number) =>
    shown === of ? groupedQuantity(of, 'rule') : `${shown} of ${groupedQuantity(of, 'rule')}`,
  none: 'No rules match this filter.',
  property: 'Violated without it',
  also: 'Also protects:',
  events: (events: number) => `Opens a run of ${groupedQuantity(events, 'event')}`,
  scenario: (title: string) => `Opens the scenario “${title}”`,
  watch: 'Watch it fail',
  watchNamed: (rule: string) => `Watch it fail without “${rule}”`,
  searchNow: 'Find violations',
  searchNamed: (rule: string) => `Find violations without “${rule}”`,
  coming: 'Loading…',
  failed: 'This protocol could not be loaded.',
  again: 'Try again',
};

export const ruleLabStrings = defineStrings('ruleLab', en);
