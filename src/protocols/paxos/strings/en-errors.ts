/** Error messages for commands, role settings and initial disks. */
import type { NodeId } from '#model/protocol.ts';
import type { SettingProblems } from '#protocols/paxos/node/roles.ts';

/** `shown` is JSON, and `field` is the name of a disk field. */
export const paxosErrorsEnglish = {
  notAServer: (setting, word, servers, names) =>
    `'${word}' in the setting ${names.name(setting)} is not a server; the servers are ${servers.join(', ')}`,
  namedTwice: (setting, text, names) => `the setting ${names.name(setting)} names a server twice: ${text}`,
  noGrid: (acceptors, columns) =>
    `${acceptors} acceptors do not fill a grid of ${columns} columns; ${acceptors} must be a multiple of the number of columns`,
  notACommand: (word: string) => `'${word}' is not a command; expected 'propose x' or 'read'`,
  lacksValue: "'propose' is missing its value; usage: propose x",
  tooMuch: (word: string, op: string) =>
    `unexpected '${word}' after '${op}'; usage: ${op === 'read' ? 'read' : 'propose x'}`,
  notADisk: (shown: string) =>
    `a disk must be an object like {"promised": "2.1", "vBal": "1.2", "vVal": "x", "round": 2}, not ${shown}`,
  noDiskField: (field: string) => `unknown disk field '${field}'; expected promised, vBal, vVal or round`,
  badBallot: (field: string, shown: string, servers: readonly NodeId[]) =>
    `${field} must be a ballot such as "2.1" (round 2 of server ${servers[0] ?? 'n1'}), not ${shown}; there are ${servers.length} servers`,
  badRound: (shown: string) => `round must be a non-negative integer, not ${shown}`,
  badValue: (shown: string) => `vVal must be a string like "x", not ${shown}`,
  voteInHalf: 'vBal and vVal must be given together: a vote has a ballot and a value',
  voteAbovePromise: (vBal: string, promised: string) =>
    `vBal ${vBal} is above promised ${promised}; promised must be at least vBal`,
} satisfies SettingProblems & { readonly [problem: string]: unknown };
