/** The words that the labels of Multi-Paxos take for granted. */
import { defineStrings } from '#model/language.ts';
import { commonEnglish as common, glossary } from '#protocols/kit/strings/glossary.ts';

const en = glossary({
  'ballot, ballots, highest own ballot':
    'The number of a server’s attempt to lead. 2:n1 is the second attempt of server n1. So no two servers use the same ballot, and of any two ballots one is higher.',
  'slot, slots, nextSlot': 'A position in the sequence of commands. Paxos chooses one command for each slot.',
  'promise, promises, promised, [promised by]':
    'A server that promises a ballot no longer accepts lower ones. With the promise it reports what it has accepted before.',
  'accepted, [reported]':
    'The values that a server has voted for. A new leader proposes the values that were reported to it again.',
  'decided, chosen, commitUpTo, decided out of order':
    'A command is decided for a slot when a quorum has accepted it in one ballot. After that it never changes.',
  ...common.leaders,
  ...common.quorum,
  '[executed], [applied]': 'The last slot whose command the server has executed. It executes slots in order.',
  'learner, learners': 'A server that learns the decided commands but has no vote.',
  members: 'The servers that vote. A command can change them; the change takes effect some slots after that command.',
  'proposals, proposal, open proposals, proposed for clients':
    'Commands that have been proposed for a slot and are not decided yet.',
  'phase 1, [preparing]': 'A server that wants to lead collects promises and earlier votes from a quorum.',
  'phase 2':
    'The leader asks the servers to accept a command for a slot. With a stable leader a command needs this phase only.',
  'proposer, proposers': 'A server that proposes commands for slots.',
  'acceptor, acceptors': 'A server in its role of promising ballots and voting for commands.',
  'vote, votes, voted':
    'A server votes for (accepts) the command proposed for a slot, unless it has promised a higher ballot.',
  ...common.logs,
  ...common.clients,
  ...common.disks,
});

export const multiPaxosGlossary = defineStrings('multiPaxosGlossary', en);
