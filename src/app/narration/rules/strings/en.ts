import { defineStrings } from '#model/language.ts';

const en = {
  labels: {
    'switched-off': 'Rule off:',
    'missing-fix': 'Saved before this fix:',
    omitted: 'No-op omitted, as in the paper',
  },
  sentences: {
    'switched-off': (titles: readonly string[]) =>
      `${titles.length === 1 ? 'Rule' : 'Rules'} off: ${titles.join('; ')}.`,
    'missing-fix': (titles: readonly string[]) =>
      `This run was saved before ${titles.length === 1 ? 'this fix' : 'these fixes'}: ${titles.join('; ')}.`,
    omitted: (): string => 'As in the paper’s figures, a new leader appends no no-op entry.',
  },
  count: (rules: number) => `${rules} rules off`,
  inTask: (title: string) => `The rule is “${title}”.`,
  untested: (titles: readonly string[]) =>
    `${titles.length === 1 ? `“${titles[0]}” is` : `${titles.length} rules are`} off. This run has no violation, but another may.`,
  noHarm: 'Nothing went wrong in this run.',
  onlyRisk: (title: string) => `“${title}” is off, so the checks report a risk. It takes a fault to do harm.`,
  watchFailure: 'Watch it fail',
  whyNeeded: 'Why is the rule needed?',
  switchOn: 'Switch on',
  switchOnHint: 'Replay the same actions with this rule on',
};

export const rulesOffStrings = defineStrings('rules-off', en);
