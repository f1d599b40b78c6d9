/** English error messages for commands, settings and disks. */
import type { SettingNames } from '#model/setting-names.ts';
import type { SettingProblems } from '#protocols/two-phase/node/settings.ts';

export const errorsEnglish = {
  notAServer: (setting: string, word: string, servers: readonly string[], names: SettingNames) =>
    `the setting ${names.quoted(setting)} names '${word}', which is not a server; the servers are ${servers.join(', ')}`,
  namedTwice: (setting: string, text: string, names: SettingNames) =>
    `the setting ${names.quoted(setting)} names a server twice: ${text}`,
  heuristicUsage:
    'write heuristic n3 commit or heuristic n3 abort c1.3, giving the server, the decision and optionally the transaction; omit the server when the request is sent to it directly, as in request n3 heuristic commit',
  orHeuristic: (why: string) =>
    `${why}; an operator can write heuristic n3 abort, or heuristic abort in a request to n3 itself`,
  notADisk: (value: string) => `${value} is not a disk; write { store: { x: '5' } }`,
  noDiskField: (field: string) => `a disk has no field '${field}'; its only field is store`,
  notAStore: (value: string) => `${value} is not a store; write { x: '5', y: '7' }`,
} satisfies SettingProblems & { readonly [inputError: string]: unknown };
