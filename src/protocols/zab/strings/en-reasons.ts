/** Why ZAB takes a step, where neither its note nor its round says so. */
import { defineStrings } from '#model/language.ts';

const en = {
  leaderGone:
    'A follower cannot tell a crashed leader from a broken connection, and it may not serve clients without a leader.',
  joins: 'A server follows a leader that already has a quorum, so that its return does not interrupt the others.',
  sync: 'Each follower must have exactly the leader’s history before it takes part in the new epoch.',
  established:
    'Once a quorum has this history, every later leader will have it too, so new transactions can build on it.',
  upToDate: 'Until then, a server turns clients away, because it could show them transactions that are not committed.',
  commit: 'Only the leader counts acknowledgements, so a follower applies a transaction only when the leader says so.',
  logged: 'The leader counts each acknowledgement as a copy that survives a crash.',
};

export const zabReasonStrings = defineStrings('zab-reasons', en);
