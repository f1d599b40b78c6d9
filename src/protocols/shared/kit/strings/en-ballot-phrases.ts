/** Parts of sentences about ballots. */
import { ballotLabel, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';

/** `ballot 1:n2`. */
export const inBallot = (ballot: Ballot) => (ballot === 0 ? 'no ballot' : `ballot ${ballotLabel(ballot)}`);
