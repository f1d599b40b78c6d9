export const compareEnglish = {
  differences: 'Differences',
  more: (count: number) => `… and ${count} more; --json lists all`,
  at: (time: number) => `At ${time.toLocaleString('en')} ms`,
  withoutEffect: (line: string, why: string) => `“${line}” had no effect: ${why}`,
  noSecond: 'nothing to compare with; name a second protocol, or use --b-off, --b-on, --b-set or --b-plan',
  thirdArgument: (word: string) =>
    `'${word}' is one argument too many; compare takes at most two protocols, links or files`,
  oneRun: 'this is one run; give a second link or file, or the link or file of a comparison',
  notOff: (rule: string, off: readonly string[]) =>
    `--b-on: "${rule}" is not among the rules that are off: ${off.join(', ') || 'none'}`,
  notForSaved: (flag: string) => `--${flag} cannot change a saved run; to start from its scenario, use --scenario FILE`,
};
