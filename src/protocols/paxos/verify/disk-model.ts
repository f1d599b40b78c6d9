/** How the loss of a disk spreads in Paxos. */
import type { DiskModel } from '#model/cause.ts';
import type { Durable, Message } from '#protocols/paxos/node/state.ts';
import { roundOf } from '#protocols/shared/ballots/node/ballot.ts';

export const paxosDiskModel: DiskModel<Message, Durable> = {
  // A lost disk cannot make up a value or a vote.
  isIndependent: ({ property }) => ['Validity', 'AccInv'].includes(property),
  // A proposer that reuses a ballot has the same disk as before, but the acceptors have already responded to that ballot.
  spreadsLoss: (message, _disk, lost) =>
    message.type === 'Prepare' && lost.kind === 'server' && roundOf(message.ballot) <= lost.round ? true : undefined,
};
