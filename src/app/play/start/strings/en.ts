/** Why a starting state is impossible. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { StartReasons } from '#model/start.ts';

const reasons: { readonly [K in keyof StartReasons]: (...params: StartReasons[K]) => string } = {
  logMatching: (one, other, index, term, differing) =>
    `${one} and ${other} both have entry ${index} of term ${term}, so all their earlier entries must match too (Log Matching). Entry ${differing} differs.`,
  twoCommands: (one, other, entry) =>
    `${one} and ${other} have entry ${entry} from the same leader, but with different commands.`,
  termBeginsTwice: (one, other, term, oneIndex, otherIndex) =>
    `Term ${term} begins at entry ${oneIndex} on ${one} and at entry ${otherIndex} on ${other}, but all its entries come from one leader’s log.`,
  termNotReached: (node, term, behind) =>
    `${node} has an entry of term ${term}, so a majority voted in that term. But currentTerm is lower on ${joinList(behind)}.`,
  twoValues: (one, other, ballot) =>
    `${one} and ${other} accepted different values in ballot ${ballot}, but a ballot has only one value.`,
  alreadyChosen: (node, value, chosen, ballot) =>
    `A quorum accepted ${chosen} in ballot ${ballot}, so every higher ballot proposes that value. ${node} cannot have accepted ${value} in one.`,
  notPromised: (node, ballot, behind) =>
    `${node} accepted a value in ballot ${ballot}, so a quorum promised that ballot. But “promised” is lower on ${joinList(behind)}.`,
  roundNotUsed: (proposer, ballot) => `${proposer} has used ballot ${ballot}, but the “round” on its disk is lower.`,
  gap: (node, zxid, missing) => `${node} has ${zxid} without ${missing}, but a history has no gaps within an epoch.`,
  twoHistories: (one, other, zxid) =>
    `${one} and ${other} both have ${zxid}, so their histories before it must be the same, but they differ.`,
  epochNotAccepted: (node, epoch, behind) =>
    `${node} is in epoch ${epoch}, so a quorum accepted that epoch. But acceptedEpoch is lower on ${joinList(behind)}.`,
  epochNotJoined: (node, epoch, behind) =>
    `${node} has a proposal of epoch ${epoch}, so a quorum joined that epoch and took over the history before it. But currentEpoch is lower on ${joinList(behind)}.`,
  otherHistory: (node, currentEpoch, other, zxid) =>
    `${node} is in epoch ${currentEpoch}, so its history before ${zxid} must be the same as ${other}’s, but they differ.`,
};

const en = {
  resize: {
    title: (size: number) => `The number of servers cannot be changed to ${size}`,
    refersTo: (node: string, removed: string) =>
      `${node}’s starting state refers to ${removed}, which would be removed.`,
    tooFewServers: (setting: string, asked: number, most: number, servers: number) =>
      `${setting} cannot be ${asked}, because that needs more servers. With ${servers} servers, it can be at most ${most}.`,
    advice: 'Choose another number, or change the start first.',
    changed: 'The experiment has changed',
    splitsDifferently: (size: number) =>
      `The script was written for a cluster of ${size}, and does not split this one in the same way.`,
    restarted: 'The scenario has started again',
    shortened: 'Part of the script is left out',
    leftOut: (steps: number, size: number) =>
      `${steps === 1 ? 'One step does' : `${steps} steps do`} not fit this cluster. The script was written for a cluster of ${size}.`,
  },
  impossible: (protocol: string) => `${protocol} cannot produce this starting state.`,
  assumesSize: (size: number, larger: number | null) =>
    `This assumes a cluster of only ${size} servers.${larger === null ? '' : ` With ${larger}, there is no such contradiction.`}`,
  omitted:
    'The cause is an omitted value. Add it, or use a scenario file with "consensusLab": 15, in which the lab fills it in.',
  reasons,
  row: (node: string) => `${node} at the start`,
  stop: (node: string) => `${node} starts stopped`,
  fields: { currentTerm: 'term', promised: 'promised', currentEpoch: 'epoch', acceptedEpoch: 'accepted' },
  vote: 'accepted value and ballot',
  hints: {
    logs: 'Type the terms, as in 1 1 4 4, or paste one line per server.',
    votes:
      'Type a value and its ballot, as in tea 2 or tea 2:n1, or paste one line per server. Then click a server to propose a value.',
    histories: 'Type the zxids, as in 1.1 1.2 2.1, or paste one line per server.',
  },
  unreadable: {
    logs: (text: string) =>
      `“${text}” is not a term. Write a whole number from 1, such as 4, or 4(x = 3) with a command.`,
    votes: (text: string) =>
      `“${text}” is not a vote. Write a value and a ballot, such as tea 2 or tea 2:n1. Put a value that is a number in quotes: "7" 2.`,
    histories: (text: string) =>
      `“${text}” is not a zxid from a log. Write 1.8 or 0x100000008. A counter of 0 only marks a new epoch.`,
  },
  invalid: (node: string) => `${node}’s row is not valid.`,
  remedy: 'Correct it, or press Esc to restore the row.',
  tooLong: (limit: number) => `A row can have at most ${limit} entries. Give only the ends of longer logs.`,
  notPasted: 'Nothing was pasted.',
  firstIndex: 'Index of the first entry',
};

export const startStrings = defineStrings('start', en);
