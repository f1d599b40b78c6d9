/** Error messages for settings and initial disks. `shown` and `value` are JSON, and `index` is a log index. */
import { notServers } from '#protocols/shared/kit/strings/en-disk-errors.ts';
import type { NodeId } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import type { SettingProblems } from '#protocols/raft/node/configuration.ts';

export const raftErrorsEnglish = {
  notAServer: (setting: string, word: string, servers: readonly NodeId[], names: SettingNames) =>
    `the setting ${names.quoted(setting)} names '${word}', which is not a server; servers are ${servers.join(', ')}`,
  notADisk: (shown: string) =>
    `a disk must be an object like {"currentTerm": 1, "votedFor": null, "log": [1, 1]}, not ${shown}`,
  notServers,
  noDiskField: (field: string) =>
    `unknown disk field '${field}'; expected currentTerm, votedFor, log, snapshot, members or learners`,
  oldTerm: (currentTerm: number, lastTerm: number) =>
    `currentTerm ${currentTerm} is less than the last entry's term ${lastTerm}`,
  badCurrentTerm: (value: string) => `currentTerm must be a non-negative integer, not ${value}`,
  badEntryTerm: (index: number, value: string) =>
    `the term of log entry ${index} must be a positive integer, not ${value}`,
  badVote: (servers: readonly NodeId[], value: string) =>
    `votedFor must be null or one of ${servers.join(', ')}, not ${value}`,
  longLog: (limit: number) => `an initial log can have at most ${limit} entries`,
  notALog: (value: string) => `log must be a list of terms or of entries, not ${value}`,
  termsGoBack: (index: number, term: number, before: number) =>
    `log entry ${index} has term ${term} after term ${before}: terms must not decrease`,
  otherIndex: (index: number, value: string) =>
    `log entry ${index} has the wrong index: ${value}${index === 1 ? '; a log can begin later in a scenario file with "consensusLab": 15' : ''}`,
  badSnapshot: (value: string, limit: number) =>
    `the snapshot before the log needs an index and a term from 1 to ${limit}, not ${value}`,
  noEntryField: (index: number, field: string) =>
    `unknown field '${field}' in log entry ${index}; expected term and command`,
  commandNotText: (index: number) => `the command of log entry ${index} must be a string like 'put x 1'`,
  adminInLog: (command: string) => `'${command}' is an admin command and cannot be in a log`,
} satisfies SettingProblems & { readonly [problem: string]: unknown };
