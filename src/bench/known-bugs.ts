/** Nineteen bugs of release 1.4.0, in the order in which they were reported: each one's correction and subject. */
export const KNOWN_BUGS: { readonly [correction: string]: string } = {
  'step-down-when-overruled': 'multi-paxos',
  'acceptors-remember': 'two-phase',
  'readers-not-asked': 'two-phase',
  'registration-follows-redirects': 'raft',
  'persist-members': 'multi-paxos',
  'restart-reads-when-elected': 'raft',
  'client-order': 'zab',
  'name-after-restart': 'ring',
  'transfer-replies': 'ring',
  'log-admin-outcomes': 'raft',
  'hand-over-everything': 'ring',
  'replay-in-batches': 'zab',
  'register-after-expiry': 'zab',
  'switchover-epoch-from-monitor': 'primary-backup',
  'new-epoch-after-restart': 'primary-backup',
  'failover-keeps-monitor-commands': 'store',
  'step-down-before-takeover': 'primary-backup',
  'late-take-ignored': 'row-lock',
  'transactions-read-any-key': 'sharded',
};

/** Do not tune the search on these. They are every third bug after the first three, for which its styles were designed. */
export const HELD_OUT: readonly string[] = Object.keys(KNOWN_BUGS).filter((_, index) => index > 0 && index % 3 === 0);
