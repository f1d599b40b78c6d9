/** Error messages for the `members` setting and for initial disks. */
import { notServers } from '#protocols/shared/kit/strings/en-disk-errors.ts';
import type { SettingProblems } from '#protocols/multi-paxos/node/configuration.ts';

/** `shown` and `value` are JSON. */
export const multiPaxosErrorsEnglish = {
  notADisk: (shown: string) =>
    `a disk must be an object like {"promised": "2.1", "accepted": {"1": "1.1 put x 1"}}, not ${shown}`,
  notServers,
  noDiskField: (field: string) => `unknown disk field '${field}'; expected round, promised, accepted or members`,
  notABallot: (value: string, servers: number) =>
    `a ballot must be written as round.server, for example "2.1", with a server from 1 to ${servers}, not ${value}`,
  notVotes: (value: string) => `accepted must map slots to votes, for example {"1": "1.1 put x 1"}, not ${value}`,
  notASlot: (slot: string) => `a slot must be a positive integer, not '${slot}'`,
  notAVote: (slot: string, value: string) =>
    `the vote in slot ${slot} must be a ballot and a command, such as "1.1 put x 1" or "2.3 no-op", not ${value}`,
  belowVote: (promised: string, slot: number, ballot: string) =>
    `promised ${promised} is below ballot ${ballot}, which is accepted in slot ${slot}; promised must be at least as high`,
  adminInSlot: (command: string) => `'${command}' is an admin command and cannot be on a disk; send it as a request`,
  noSuchMember: (odd, servers, names) =>
    `the setting ${names.quoted('members')} names '${odd}', which is not a server; the servers are ${servers.join(', ')}`,
  memberTwice: (text, names) => `the setting ${names.quoted('members')} names a server twice: ${text}`,
} satisfies SettingProblems & { readonly [problem: string]: unknown };
