/** English phrases that the stories of the Paxos family share. */
import type { NodeId } from '#model/protocol.ts';
import { nodeList } from '#model/strings/en-phrases.ts';
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';

/** 'ballot 2:n1'. */
export const ballot = (number: Ballot): string => `ballot ${ballotLabel(number)}`;

/** The names of rounds, with the numbers that "Paxos Made Simple" gives the phases. */
export const PHASE_NAMES = {
  prepare: 'Prepare (1a)',
  promise: 'Promise (1b)',
  accept: 'Accept (2a)',
  accepted: 'Accepted (2b)',
  rejected: 'Rejected',
  preempted: 'Preempted',
  chosen: 'Chosen',
  learn: 'Learn',
};

export const WHY_BALLOT =
  'A ballot is a number and its proposer’s name, so no two proposers share one. Ballots are ordered by number, then by name.';

/** Explains why a proposer has not adopted a vote that an acceptor has reported. */
export function didNotWait(node: NodeId, voters: readonly NodeId[], vote: string): string {
  const [promises, report] = voters.length === 1 ? ['promise', 'reports'] : ['promises', 'report'];
  return `A quorum is enough, so ${node} did not wait for the ${promises} from ${nodeList(voters)}, which ${report} ${vote}.`;
}
