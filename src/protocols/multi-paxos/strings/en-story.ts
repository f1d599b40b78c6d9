/** The English sentences of Multi-Paxos's rounds. The table that uses them is in `story/`. */
import { joinList, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { commandText, does, nodeList, withSelf, shortList } from '#model/strings/en-phrases.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { ballot, didNotWait, PHASE_NAMES, WHY_BALLOT } from '#protocols/shared/kit/strings/en-ballots.ts';

type Nodes = readonly NodeId[];
type Filled = { readonly slot: number; readonly value: string };
type Proposed = Filled & { readonly why: string; readonly reported: number };

/** Takes a value as `node/value-text.ts` prints it. */
function content(value: string): string {
  const [kind, rest = ''] = value.split(' ');
  if (kind === 'no-op') return 'a no-op';
  if (kind === 'register') return `a session for ${rest}`;
  return kind === 'members' ? `the membership ${rest.replaceAll(',', ', ')}` : commandText(value);
}

function slots(numbers: readonly number[]): string {
  const [first, last] = [numbers[0]!, numbers.at(-1)!];
  if (numbers.length > 2 && last - first === numbers.length - 1) return `slots ${first} to ${last}`;
  return `${plural(numbers.length, 'slot')} ${joinList(numbers)}`;
}

function proposes(node: NodeId, { slot, value, why }: Proposed, endsPhase1: boolean): string {
  if (why !== 'new') return `${node} fills slot ${slot} with a no-op.`;
  return `${node} ${endsPhase1 ? 'has enough promises, and ' : ''}asks the acceptors to accept ${content(value)} in slot ${slot}.`;
}

/** With the rule off, a leader adopts the vote with the lowest ballot. */
const rank = (isHighest: boolean): string => (isHighest ? 'highest' : 'lowest');

function leads(node: NodeId, promises: Nodes, proposed: readonly Proposed[], isHighest: boolean): string {
  const becomes = `${node} becomes the leader with ${promises.length > 1 ? `promises from ${withSelf(promises, node)}` : 'only its own promise'}.`;
  const list = (why: string): readonly Proposed[] => proposed.filter((one) => one.why === why);
  const [adopted, holes] = [list('adopted'), list('hole')];
  const repeated =
    adopted.length === 1
      ? `${content(adopted[0]!.value)}, their ${rank(isHighest)}-ballot vote (${ballotLabel(adopted[0]!.reported)}),`
      : `their ${rank(isHighest)}-ballot votes`;
  const parts = [
    ...(adopted.length === 0 ? [] : [`proposes ${repeated} in ${slots(adopted.map(({ slot }) => slot))}`]),
    ...(holes.length === 0
      ? []
      : [`fills ${slots(holes.map(({ slot }) => slot))} with ${plural(holes.length, 'a no-op', 'no-ops')}`]),
  ];
  return parts.length === 0 ? becomes : `${becomes} It ${parts.join(', and ')}.`;
}

const en = {
  names: {
    refused: 'Request refused',
    ...PHASE_NAMES,
    elected: 'Leader elected',
    takeover: 'New leader',
    stepDown: 'Step down',
    lease: 'Lease',
    members: 'Membership change',
    redirect: 'Redirect',
    window: 'Window full',
    duplicate: 'Duplicate command',
    resend: 'Resend',
    catchUp: 'Catch-up',
    slotLost: 'Slot taken',
    read: 'Read',
    readConfirmed: 'Read confirmed',
  },
  ballot,
  leader: 'the leader',

  preparesAll: (node: NodeId, number: Ballot, fromSlot: number) =>
    `${node} times out, and asks for promises in ${ballot(number)} for all slots${fromSlot === 1 ? '' : ` from ${fromSlot} on`}.`,
  preparesOne: (node: NodeId, number: Ballot, slot: number) =>
    `${node} asks for promises for slot ${slot} in ${ballot(number)}.`,
  whyBallot: WHY_BALLOT,
  /** `slot` is null for all slots. `voters` report earlier votes. */
  promises: (nodes: Nodes, number: Ballot, slot: number | null, voters: Nodes) =>
    `${does(nodes, 'promises', 'promise')} to reject ballots below ${ballotLabel(number)}${slot === null ? '' : ` in slot ${slot}`}.${voters.length === 0 ? '' : ` ${does(voters, 'reports what it has', 'report what they have')} accepted.`}`,
  refusesPrepare: (nodes: Nodes, number: Ballot) =>
    `${does(nodes, 'rejects', 'reject')} ${ballot(number)}, having promised a higher one.`,
  honoursLease: (nodes: Nodes, number: Ballot) =>
    `${does(nodes, 'rejects', 'reject')} ${ballot(number)}, because a leader’s lease may still be valid.`,
  waitsForLease: (nodes: Nodes) => `${does(nodes, 'times', 'time')} out, but must first let a leader’s lease expire.`,
  leads,
  didNotWait: (node: NodeId, voters: Nodes, { slot, value }: Filled) =>
    didNotWait(node, voters, `${content(value)} in slot ${slot}`),
  whyLeads: 'The promises cover all later slots too, so each new command needs only phase 2.',
  claimsLead: (node: NodeId, number: Ballot) =>
    `${node} times out and declares itself the leader with ${ballot(number)}. It still needs phase 1 for each slot.`,
  yields: (node: NodeId, by: Ballot, wasLeading: boolean) =>
    `${node} hears of the higher ${ballot(by)}, and ${wasLeading ? 'stops being the leader' : 'abandons its own'}.`,
  abandons: (node: NodeId, slot: number, by: Ballot, waits: boolean) =>
    `${node} hears of the higher ${ballot(by)} for slot ${slot}, and ${waits ? 'waits before it tries again' : 'at once tries again'}.`,
  wasRemoved: (node: NodeId) => `${node} is no longer a member, so it stops being the leader.`,
  changesMembers: (nodes: Nodes, members: Nodes, slot: number) =>
    `${does(nodes, 'learns', 'learn')} that slot ${slot} is decided by ${nodeList(members)}.`,
  redirects: (node: NodeId, client: NodeId, leader: NodeId | null) =>
    leader === null
      ? `${node} knows of no leader, and tells ${client} so.`
      : `${node} is not the leader, and redirects ${client} to ${leader}.`,

  proposes,
  adopts: (node: NodeId, { slot, value, reported }: Proposed, promises: Nodes, isHighest: boolean) =>
    `In the ${plural(promises.length, 'promise')} from ${nodeList(promises)}, ${content(value)} has the ${rank(isHighest)} ballot (${ballotLabel(reported)}), so ${node} ${isHighest ? 'must propose' : 'proposes'} it in slot ${slot}.`,
  discards: (nodes: Nodes, writes: readonly string[]) =>
    `That replaces ${shortList(writes.map(content))} on ${nodeList(nodes)}.`,
  accepts: (nodes: Nodes, slot: number, value: string) =>
    `${does(nodes, 'accepts', 'accept')} ${content(value)} in slot ${slot}.`,
  refusesAccept: (nodes: Nodes, from: NodeId) =>
    `${does(nodes, 'refuses', 'refuse')} ${from}’s proposal, having promised a higher ballot.`,
  chooses: (node: NodeId, acks: Nodes, slot: number, value: string) =>
    `${node} counts ${plural(acks.length, 'a vote', 'votes')} from ${withSelf(acks, node)}, so ${content(value)} is chosen in slot ${slot}.`,
  windowIsFull: (node: NodeId, slot: number) => `${node} may not open slot ${slot} until earlier slots are chosen.`,
  cannotTell: (nodes: Nodes, slot: number) =>
    `${does(nodes, 'hears', 'hear')} that slot ${slot} is chosen, but cannot use a vote from another ballot as its value.`,
  resends: (node: NodeId, slot: number, to: Nodes) =>
    `${node} still lacks a majority for slot ${slot}${to.length === 0 ? '' : `, and asks ${nodeList(to)} again`}.`,
  learns: (nodes: Nodes, learned: readonly Filled[]) =>
    learned.length === 1
      ? `${does(nodes, 'learns', 'learn')} that ${content(learned[0]!.value)} is chosen in slot ${learned[0]!.slot}.`
      : `${does(nodes, 'learns', 'learn')} what is chosen in ${slots(learned.map(({ slot }) => slot).toSorted((a, b) => a - b))}.`,
  sendsEntries: (node: NodeId, to: NodeId, from: number, last: number) =>
    `${to} has fallen behind, so ${node} sends it ${from === last ? `slot ${last}` : `slots ${from} to ${last}`}.`,
  sendsSnapshot: (node: NodeId, to: NodeId, upTo: number) =>
    `${node} has discarded slots that ${to} needs, so it sends a snapshot up to slot ${upTo}.`,
  installsSnapshot: (nodes: Nodes, from: NodeId, upTo: number) =>
    `${does(nodes, 'installs', 'install')} ${from}’s snapshot, which covers the log up to slot ${upTo}.`,
  losesSlot: (node: NodeId, slot: number, own: string, other: string) =>
    `${node} learns that slot ${slot} went to ${content(other)}, and not to its proposal of ${content(own)}.`,

  checksLeadership: (node: NodeId) =>
    `Before it serves the read, ${node} asks the others whether it is still the leader.`,
  leadershipConfirmed: (node: NodeId) =>
    `A majority confirms that ${node} is still the leader, so it may serve the read.`,
  readsByLease: (node: NodeId) =>
    `By its own clock, ${node}’s lease is still valid, so it serves the read without asking.`,
  readsLocally: (node: NodeId, client: NodeId) =>
    `${node} serves ${client}’s read from its own state, without asking any other server.`,
};

export type MultiPaxosStoryStrings = typeof en;

export const multiPaxosStoryStrings = defineStrings('multiPaxosStory', en);
