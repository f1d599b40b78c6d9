/** The codes with which servers fail a request. `strings/en-refusals.ts` must have a reason for each. */
export type RefusalCode =
  // Membership changes and leadership transfers
  | 'unknown-server'
  | 'no-voter-left'
  | 'no-members'
  | 'too-slow'
  | 'not-a-voter'
  | 'timed-out'
  | 'superseded'
  // The ring
  | 'nobody-on-the-ring'
  | 'on-the-ring'
  | 'not-on-the-ring'
  | 'somebody-moves'
  | 'last-on-the-ring'
  | 'too-few-members'
  // Two-phase commit and multi-primary
  | 'not-in-doubt'
  | 'wrong-type'
  // The products of primary-backup
  | 'connection lost'
  | 'read_only_sql_transaction'
  | 'ER_OPTION_PREVENTS_STATEMENT'
  | 'NotWritablePrimary'
  | 'InterruptedDueToReplStateChange'
  | 'Interrupted'
  | 'WriteConcernTimeout'
  | 'READONLY'
  | 'NOREPLICAS'
  | 'MASTERDOWN'
  | 'UNBLOCKED'
  | 'ERR WAIT cannot be used with replica instances';

/** A transaction was aborted. The commit protocols' conclusions find the cause in the run. */
export type AbortCode =
  | 'aborted'
  | 'vote-no'
  | 'vote-timeout'
  | 'lock-timeout'
  | 'never-voted'
  | 'all-uncertain'
  | 'pre-aborted'
  | 'alone'
  | 'told';
