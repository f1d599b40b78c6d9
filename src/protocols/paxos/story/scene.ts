/** What the lines of Paxos's story read from an event. */
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Scene, RoundTable, Tally } from '#model/story/story.ts';
import type { World } from '#model/world.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import { isQuorum, type Phase, type Roles } from '#protocols/paxos/node/roles.ts';
import {
  EMPTY_DISK,
  type Durable,
  type Message,
  type Proposal,
  type ServerDurable,
  type ServerState,
} from '#protocols/paxos/node/state.ts';
import type { Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { isInFlight } from '#protocols/shared/kit/story/in-flight.ts';

export type PaxosScene = Scene<NoteParams, ServerState, Message, Durable>;
export type PaxosLines = RoundTable<NoteParams, ServerState, Message, Durable>['lines'];

/** A grid needs a whole row or column, which one count cannot show. */
export function tallyOf(nodes: readonly NodeId[], phase: Phase, { state: { roles } }: PaxosScene): Tally | undefined {
  const need = phase === 1 ? roles.phase1 : roles.phase2;
  return typeof need === 'number' ? { nodes, need, of: roles.acceptors.length } : undefined;
}

/** False if the settings ask for other quorums, or the rule that they intersect is off. */
export function usesMajorities({ acceptors, phase1, phase2 }: Roles): boolean {
  const majority = Math.floor(acceptors.length / 2) + 1;
  return phase1 === majority && phase2 === majority;
}

/** An acceptor's promise and vote. They are on its disk while it is down. */
export function recordOf({ nodes }: World, acceptor: NodeId): Pick<ServerDurable, 'promised' | 'vBal' | 'vVal'> {
  const { state, durable } = nodes[acceptor]!;
  return (state ?? durable ?? EMPTY_DISK) as ServerDurable;
}

/** The acceptors whose latest vote is for this proposal. */
export function votersFor(world: World, { acceptors }: Roles, { ballot, value }: Proposal): readonly NodeId[] {
  return acceptors.filter((node) => recordOf(world, node).vBal === ballot && recordOf(world, node).vVal === value);
}

export function hasQuorum(world: World, roles: Roles, proposal: Proposal): boolean {
  const voters = votersFor(world, roles, proposal);
  return isQuorum(roles, 2, (node) => voters.includes(node));
}

export function isBallotInFlight(ballot: Ballot, { world }: PaxosScene): boolean {
  return isInFlight<Message>(world, (message) => 'ballot' in message && message.ballot === ballot);
}

/** Whether the proposer reaches too few acceptors for one of its phases. */
export function lacksQuorum({ world, node, state: { roles } }: PaxosScene): boolean {
  const contacts = contactsOf(world, node, roles.acceptors);
  return ([1, 2] as const).some((phase) => !isQuorum(roles, phase, (acceptor) => contacts.includes(acceptor)));
}
