export const compareEnglish = {
  differences: 'Differences',
  more: (count: number) => `… and ${count} more; use --json to list them all`,
  at: (time: number) => `At ${time.toLocaleString('en')} ms`,
  withoutEffect: (line: string, why: string) => `“${line}” had no effect: ${why}`,
  noSecond:
    'nothing to compare with; specify a second protocol, or use --b-off, --b-on, --b-set, --b-plan or --b-servers',
  notDone: (line: string, why: string) => `"${line}" is left out: ${why}`,
  thirdArgument: (word: string) => `unexpected argument '${word}'; compare takes at most two protocols, links or files`,
  tooManyServers: (servers: number, protocol: string, limit: number) =>
    `A has ${servers} servers, but ${protocol} runs on at most ${limit}; to compare A with other settings instead, use --b-set`,
  oneRun: 'this is a single run; give a second link or file, or a link or file that contains a comparison',
  notOff: (rule: string, off: readonly string[]) =>
    `--b-on: "${rule}" is not off in A; rules that are off: ${off.join(', ') || 'none'}`,
  notForSaved: (flag: string) => `--${flag} cannot change a saved run; to start from its scenario, use --scenario FILE`,
};
