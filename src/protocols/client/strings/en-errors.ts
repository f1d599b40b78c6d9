/** English for what is wrong with a command, and what would be right. `op`: the command that is meant; `names`: what it takes; `several`: it takes more than one server. */
export type Argument = 'key' | 'value' | 'old' | 'new';

type Known = readonly string[];

const usage = (op: string, names: readonly Argument[], mayRead: boolean) =>
  `write ${op} ${names.join(' ')}${mayRead ? ' [read mode]' : ''}`;

const serverUsage = (op: string, several: boolean) => (several ? `write ${op} n1,n2,n3` : `write ${op} n3`);

export const clientErrorsEnglish = {
  noCommand: (known: Known) => `a command is missing; one of: ${known.join(', ')}`,
  notACommand: (word: string, known: Known) => `'${word}' is not a command; one of: ${known.join(', ')}`,
  lacks: (op: string, name: Argument, names: readonly Argument[], mayRead: boolean) =>
    `'${op}' lacks its ${name}; ${usage(op, names, mayRead)}`,
  tooMuch: (word: string, op: string, names: readonly Argument[], mayRead: boolean) =>
    `'${word}' is not expected after '${op}'; ${usage(op, names, mayRead)}`,
  notAReadMode: (word: string, known: Known) => `'${word}' is not a read mode; one of: ${known.join(', ')}`,
  workloadUsage: "write 'workload 400ms' or 'workload off'",
  notATime: (word: string) => `'${word}' is not a time; write 1200ms or 2s`,
  workloadTooFast: 'a workload needs at least 1ms between commands',
  /** After the complaint that the store has no such command. */
  orAdmin: (why: string, known: Known) => `${why}, or for administrators: ${known.join(', ')}`,
  lacksServer: (op: string, several: boolean) =>
    `'${op}' lacks its ${several ? 'servers' : 'server'}; ${serverUsage(op, several)}`,
  tooManyWords: (word: string, op: string, several: boolean) =>
    `'${word}' is not expected after '${op}'; ${serverUsage(op, several)}`,
  notAServer: (word: string, op: string, several: boolean) => `'${word}' is not a server; ${serverUsage(op, several)}`,
  serverTwice: (word: string, op: string, several: boolean) =>
    `'${word}' names a server twice; ${serverUsage(op, several)}`,
  queueFull: (limit: number) => `${limit} commands are already waiting`,
};
