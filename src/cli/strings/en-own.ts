export const ownEnglish = {
  aFile: 'the protocol’s file, such as raft.ts',
  notCode: (path: string) => `${path}: a protocol’s file must end in .ts or .js`,
  isBuiltIn: (name: string) =>
    `${name} is a built-in protocol, but this command takes a file; to start one, run: consensus-lab new ${name}.ts`,
  notARun: (path: string) => `${path} is a protocol’s code, not a run; to run it, use: consensus-lab run ${path}`,
  notServable: (word: string) =>
    `unexpected argument '${word}'; serve takes only a protocol’s .ts or .js file and options`,
  richText: 'the file is rich text (RTF); save it as plain text',
  exists: (path: string) => `${path} already exists; choose another name, or delete it first`,
  unknownExample: (name: string, known: readonly string[]) =>
    `--from: there is no example '${name}'; use one of: ${known.join(', ')}`,
  needsTypeScript: (path: string) => `${path}: the examples are TypeScript, so the name must end in .ts`,
  written: (path: string, from: string, tests: string | null) =>
    [
      `Wrote ${path} from ${from}. Next:`,
      `  consensus-lab serve ${path}`,
      `  consensus-lab verify ${path}${tests === null ? '' : ` --tests ${tests}`}`,
      ...(tests === null ? [] : ['Add --rules to that command to read what you have to implement.']),
      'For types in your editor, install the package consensus-lab in the same folder.',
    ].join('\n'),
  unknownTests: (name: string, steps: readonly string[]) =>
    `--tests: '${name}' is neither a .ts or .js file nor a step of the track; use one of: ${steps.join(', ')}`,
  warning: (reason: string) => `warning: ${reason}`,
  stuck: (seconds: number) =>
    `consensus-lab: the protocol’s code was stopped, because one call ran for more than ${seconds} seconds; does it pass a huge array or string to a built-in function?`,
  pass: 'pass',
  fail: 'FAIL',
  warn: 'warn',
  moreFailures: (count: number) => `      … and ${count} more`,
  seeMore: "Add --only 'TITLE' to run one test and get its link, or --all to list every test.",
  noSuchTest: (text: string) => `--only: no test has '${text}' in its title; use --all instead to list the titles`,
  rulesNeedStep: (steps: readonly string[]) => `--rules needs --tests with one of: ${steps.join(', ')}`,
  noPlan: (path: string, scenarios: readonly string[]) =>
    `this run has no plan, so it has no requests or faults. The file’s scenarios are: ${scenarios.join(', ')}. To play one, run: consensus-lab run ${path} --scenario ${scenarios[0]} --rounds`,
  hint: (hint: string) => `Hint: ${hint}`,
  running: (title: string, done: number) => `${title}${done === 0 ? '' : `: ${done} done`}`,
  summary: (passed: number, failed: number) => `${passed} passed, ${failed} failed.`,
  openLink: (path: string) =>
    `To watch a failure, run consensus-lab serve ${path} and paste its link onto the page, or run consensus-lab replay 'LINK' --rounds.`,
  watching: (path: string) => `the page runs ${path}, and again whenever you save it`,
  noNode: 'only built-in protocols can run as a Maelstrom node',
};
