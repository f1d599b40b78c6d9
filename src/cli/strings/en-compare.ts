import type { CompareStrings } from './compare-types.ts';

export const compareEnglish: CompareStrings = {
  about: 'Compares two runs, A and B, under the same faults.',
  options: {
    plan: 'requests and faults for both runs; `leader` means each run’s own',
    scenario:
      'as in run, for both; so are --servers, --clients, --seed, --latency, --loss, --duplication and --reorder',
    off: 'switches a rule off in A, and in B if that runs the same protocol',
    set: 'changes a setting in A, and in B if its protocol has that setting and value',
    bOff: 'switches a rule off in B only',
    bOn: 'switches a rule on in B that is off in A',
    bSet: 'changes a setting in B only',
    bPlan: 'gives B another plan',
  },
  differences: 'Differences',
  more: (count) => `… and ${count} more; --json lists all`,
  at: (time) => `At ${time.toLocaleString('en')} ms`,
  withoutEffect: (line, why) => `“${line}” had no effect: ${why}`,
  noSecond: 'nothing to compare with; name a second protocol, or use --b-off, --b-on, --b-set or --b-plan',
  oneRun: 'this is one run; give a second link or file, or the link or file of a comparison',
  notOff: (rule, off) => `--b-on: "${rule}" is not among the rules that are off: ${off.join(', ') || 'none'}`,
  notForSaved: (flag) => `--${flag} cannot change a saved run; to start from its scenario, use --scenario FILE`,
};
