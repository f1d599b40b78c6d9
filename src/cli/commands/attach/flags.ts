/** The flags of `attach`, and how they are separated from the arguments of the attached program. */
import { BadInput } from '#cli/command.ts';
import { findFlag, parseFlags, withPlainDashes, type FlagTable, type FlagValues, type ParsedArgs } from '#cli/flags.ts';
import { cli } from '#cli/strings/strings.ts';
import { TOPOLOGIES, WORKLOADS } from '#protocols/attached/node/state.ts';

/** The flags of `maelstrom test` that have the same help text in `test` and `attach`. */
export const MAELSTROM_FLAGS = {
  'latency-dist': {
    value: 'NAME',
    about: 'constant, uniform or exponential, with --latency as the mean (default: constant)',
  },
  'log-stderr': { about: 'prints what the programs write to standard error' },
  'log-net-send': { about: 'prints each message when it is sent' },
  'log-net-recv': { about: 'prints each message when it is received' },
  'nodes-file': { value: 'FILE', about: 'a file with one node name per line' },
} as const satisfies FlagTable;

/**
 * Flags that Maelstrom inherits from Jepsen. After the name of a program, `attach` passes them to the program, because
 * many programs have flags with these names.
 */
export const JEPSEN_FLAGS = {
  node: { value: 'NAME', short: 'n', repeatable: true, hidden: true },
  'no-ssh': { hidden: true },
  username: { value: 'NAME', hidden: true },
  password: { value: 'TEXT', hidden: true },
  'ssh-private-key': { value: 'FILE', hidden: true },
  'strict-host-key-checking': { hidden: true },
} as const satisfies FlagTable;

/** The remaining flags of Jepsen, which the lab refuses wherever they appear. */
export const UNSUPPORTED_FLAGS = {
  'leave-db-running': { hidden: true },
  'logging-json': { hidden: true },
} as const satisfies FlagTable;

/** The aliases and `--bin` are Maelstrom's names. */
export const ATTACH_FLAGS = {
  workload: { value: 'NAME', short: 'w', about: `the workload: ${WORKLOADS.join(', ')} (default: broadcast)` },
  nodes: {
    value: 'N',
    aliases: ['node-count'],
    about: 'the number of processes, at most 25, or their names, as in n1,n2 (default: 3)',
  },
  clients: {
    value: 'N',
    aliases: ['concurrency'],
    about: 'the number of clients; 2n means two per process (default: one per process, but at least 2 and at most 5)',
  },
  rate: {
    value: 'N',
    about: 'operations per second; with 0, only manual requests are sent (default: 2, or 20 with --test)',
  },
  'time-limit': { value: 'TIME', about: 'how long clients send requests (default: 20s, or 3s with --test)' },
  latency: { value: 'MIN-MAX', about: 'the latency between servers, in ms (default: 200-300, or 2 with --test)' },
  topology: {
    value: 'NAME',
    about: `the neighbours that the broadcast workload suggests: ${TOPOLOGIES.join(', ')} (default: grid)`,
  },
  'consistency-model': {
    value: 'NAME',
    aliases: ['consistency-models'],
    about:
      'the model that transactions must satisfy: read-committed, snapshot-isolation, serializable, … (default: strict-serializable)',
  },
  availability: {
    value: 'SHARE',
    about: 'the fraction of operations that must succeed: total, or a number such as 0.9 (default: no minimum)',
  },
  timeout: {
    value: 'TIME',
    about: 'how long a client waits for a reply (default: 5s; when testing lin-kv, 1s or ten times the latency)',
  },
  settle: { value: 'TIME', about: 'how long the servers have to converge before the final reads (default: 10s)' },
  seed: { value: 'N', about: 'the seed for operations, latencies and random faults (default: 1)' },
  faults: { value: 'SCRIPT', about: "the faults to inject, for example 'delay n0>n2 tell#3 300ms; drop n1>n0 tell#1'" },
  logs: { value: 'FOLDER', about: 'writes each program’s complete standard error to a file in this folder' },
  save: { value: 'FILE', about: 'saves the run when it ends; with --test, saves a failed run' },
  rerun: { value: 'FILE', about: 'starts by repeating a saved run with fresh processes' },
  at: { value: 'EVENT', about: 'the event at which --rerun pauses (default: the last one)' },
  port: { value: 'N', about: 'the port for the web page (default: a free one)' },
  open: { about: 'opens the page in a browser' },
  console: { about: 'reads commands from stdin instead of serving the web page; type `help` to list them' },
  test: { about: 'runs a test without the web page: injects random faults, and shrinks them if a run fails' },
  runs: { value: 'N', aliases: ['test-count'], about: 'the number of test runs, with consecutive seeds (default: 1)' },
  nemesis: {
    value: 'KINDS',
    about:
      'the kinds of random faults: delay, drop, partition, duplicate, pause, crash (or kill), or none (default: delay,drop,partition)',
  },
  'nemesis-interval': {
    value: 'TIME',
    about:
      'the mean time between the start and end of partitions, pauses and crashes (default: about two of them per run)',
  },
  'key-count': { value: 'N', about: 'the number of keys in use at a time (default: 4 for transactions, 2 for kafka)' },
  'max-txn-length': { value: 'N', about: 'the maximum number of steps in a transaction (default: 4)' },
  'max-writes-per-key': {
    value: 'N',
    about: 'how many times transactions and kafka write a key before moving to a new one',
  },
  ...MAELSTROM_FLAGS,
  jobs: { value: 'N', about: 'the number of test runs in parallel (default: up to 5)' },
  'no-shrink': { about: 'does not shrink the faults of a failed run' },
  json: { about: 'prints the result of --test as JSON' },
  bin: { value: 'FILE', hidden: true },
  ...JEPSEN_FLAGS,
  ...UNSUPPORTED_FLAGS,
} as const satisfies FlagTable;

export type Flags = FlagValues<typeof ATTACH_FLAGS>;

type FlagLists = { readonly [flag in keyof Flags]?: readonly (keyof Flags)[] };

/** For each flag, the flags that require it. */
const ONLY_WITH: FlagLists = {
  test: ['runs', 'nemesis', 'nemesis-interval', 'jobs', 'no-shrink', 'json'],
  rerun: ['at'],
};

/** For each flag, the flags that conflict with it. */
const NOT_WITH: FlagLists = {
  test: ['console', 'rerun', 'port', 'open'],
  console: ['port', 'open'],
  // The saved run determines these.
  rerun: [
    'workload',
    'nodes',
    'node',
    'nodes-file',
    'clients',
    'latency',
    'latency-dist',
    'topology',
    'timeout',
    'seed',
    'faults',
  ],
};

/** Throws BadInput if a flag is unsupported, lacks one that it requires, or conflicts with another. */
export function checkCombinations(flags: Flags): void {
  const has = (flag: string) => flag in flags;
  for (const [flag, substitute] of Object.entries(cli.attach.wrong.substitutes))
    if (has(flag)) throw new BadInput(cli.attach.wrong.unsupported(flag, substitute));
  for (const [needed, dependents] of Object.entries(ONLY_WITH)) {
    const flag = dependents.find(has);
    if (flag !== undefined && !has(needed)) throw new BadInput(cli.attach.wrong.onlyWith(flag, needed));
  }
  for (const [other, excluded] of Object.entries(NOT_WITH)) {
    const flag = excluded.find(has);
    if (flag !== undefined && has(other)) throw new BadInput(cli.attach.wrong.notWith(flag, other));
  }
}

/**
 * The lab's flags may come before or after the program's name. All other arguments after the name, and everything after
 * `--`, go to the program.
 */
export function splitArgs(
  args: readonly string[],
): Omit<ParsedArgs<typeof ATTACH_FLAGS>, 'positionals'> & { readonly command: readonly string[] } {
  const table: FlagTable = ATTACH_FLAGS;
  const own: string[] = [];
  const command: string[] = [];
  for (let at = 0; at < args.length; at += 1) {
    const arg = withPlainDashes(args[at]!, table);
    if (arg === '--') {
      command.push(...args.slice(at + 1));
      break;
    }
    const [typed = '', value] = arg.split(/=(.*)/s);
    const name = findFlag(typed, table);
    if (!arg.startsWith('-') || (command.length > 0 && (name === undefined || name in JEPSEN_FLAGS))) {
      command.push(args[at]!);
      continue;
    }
    own.push(arg);
    const takesValue = name !== undefined && table[name]!.value !== undefined;
    if (takesValue && value === undefined && at + 1 < args.length) own.push(args[(at += 1)]!);
  }
  const { flags, warnings } = parseFlags(own, ATTACH_FLAGS);
  return { flags, warnings, command: commandOf(flags.bin, command) };
}

/** The program and its arguments, given the value of `--bin` and the positional arguments. */
export function commandOf(bin: string | undefined, positionals: readonly string[]): readonly string[] {
  return bin === undefined ? positionals : [asFile(bin), ...positionals];
}

/** Maelstrom treats `--bin echo.py` as a file in the current folder, not as a command on the PATH. */
function asFile(path: string): string {
  return /^[^/\\]+$/.test(path) ? `./${path}` : path;
}
