import { defineStrings } from '#model/language.ts';

const tornVote = (point: number) => ({
  title: `A server crashes while it votes (${point} of 4)`,
  story: 'n2 crashes part of the way through voting for n1, and restarts. Then n3 asks for its vote in the same term.',
});

const tornAppend = (point: number) => ({
  title: `A follower crashes while it appends (${point} of 3)`,
  story: 'n2 crashes part of the way through accepting a write. Then the leader crashes, and n2 restarts.',
});

/** `story` says what a test does and expects. The rest of a hint comes from the failing run. */
const en = {
  firstLeader: {
    title: 'A leader is elected and stays leader',
    story: 'Nothing fails, so one server must become leader and stay the only leader for a second.',
  },
  crashedLeader: {
    title: 'A crashed leader is replaced',
    story: 'The leader n1 crashes, so n2 or n3 must take over.',
  },
  oldLeader: {
    title: 'An old leader steps down',
    story: 'The leader n1 is cut off, and n2 is elected. When the network heals, only one of them may stay leader.',
  },
  failedElection: {
    title: 'A failed election is retried',
    story: 'All servers are cut off from each other at first. When the network heals, one must become leader.',
  },
  twoCandidates: {
    title: 'Two candidates ask the same voter',
    story: 'n1 and n3 both ask n2 for its vote in term 1. Exactly one of them must win.',
  },
  lateCandidate: {
    title: 'A second candidate asks after the first heartbeat',
    story: 'n1 wins term 1 with the vote of n2. Later, n3 asks n2 for its vote in the same term, and must not get it.',
  },
  lateVote: {
    title: 'A vote arrives one term late',
    story: 'A vote from term 1 reaches n1 when it is a candidate in term 2. Only n3 may win that term.',
  },
  duplicateVote: {
    title: 'A vote arrives twice',
    story: 'The network duplicates every message. n1 reaches two of the five servers and n3 three, so only n3 may win.',
  },
  rivals: {
    title: 'Two candidates ask each other',
    story: 'n1 and n2 start an election at the same moment, while n3 is cut off. They must not both win the same term.',
  },
  scatteredVotes: {
    title: 'Votes from two elections do not add up',
    story: 'Of five servers, n1 reaches only n2 in its first election and only n3 in its second. It must win neither.',
  },
  evenElection: {
    title: 'Half of the votes are not enough',
    story: 'Four servers are split two and two, with a candidate on each side. Neither may win.',
  },
  loserFollows: {
    title: 'The loser of an election follows the winner',
    story: 'n1 and n3 are candidates in the same term, and n1 wins. It must then stay leader for a second.',
  },
  deafLeader: {
    title: 'Outdated heartbeats do not prevent an election',
    story:
      'The leader n1 can send but not receive. If n2 and n3 move to a later term, its heartbeats must not restart their timers.',
  },
  higherTerm: {
    title: 'A response has a higher term',
    story:
      'n3 has been cut off, and has started several elections. Then it responds to the candidate n2 and to the leader n1.',
  },
  missedElection: {
    title: 'A server misses an election',
    story: 'n3 is cut off while n1 is elected. It must learn the new term from a heartbeat.',
  },
  oldVoteRequest: {
    title: 'A request for a vote arrives from an earlier term',
    story: 'A request from n1’s first election reaches n2 late, when n2 is in a later term but has not voted in it.',
  },
  repeatedVoteRequest: {
    title: 'A request for a vote arrives twice',
    story: 'n2 receives the same request from n1 twice, and must give the same response.',
  },
  promptLeader: {
    title: 'Voters wait, and the winner announces itself',
    story:
      'n1 starts an election. Its voters must restart their timers, and it must send heartbeats as soon as it wins.',
  },

  writeAndRead: {
    title: 'A write can be read',
    story: 'c1 writes x = 1, and then c2 must read 1.',
  },
  catchUp: {
    title: 'A follower that missed entries catches up',
    story:
      'n3 misses two writes, and the leader crashes. The new leader n2 needs n3 to commit a read, which must return 2.',
  },
  minority: {
    title: 'A leader in a minority cannot commit',
    story:
      'n1 gets a write after it was cut off, and the new leader n2 serves a read. Then the heartbeats of n1 get through.',
  },
  staleRead: {
    title: 'An old leader does not serve stale reads',
    story:
      'n1 is cut off with x = 1, and the new leader n2 writes x = 2. A read that is sent to n1 first must return 2.',
  },
  missedWrite: {
    title: 'A server that missed a write cannot become leader',
    story:
      'n3 misses the write x = 1, and is the first candidate after the leader crashes. A later read must return 1.',
  },
  longerLog: {
    title: 'A longer log can be the older one',
    story:
      'n1 has three uncommitted writes, and n3 has a committed one, x = 4, from a later term. A read must return 4.',
  },
  conflict: {
    title: 'A heartbeat reaches a follower with a conflicting entry',
    story: 'n1 has the uncommitted write x = 1 where the others have x = 2. It must replace its entry, not apply it.',
  },
  outdatedCandidate: {
    title: 'An outdated candidate cannot block elections',
    story: 'n3 has missed a write and has a fast clock, so it keeps asking for votes. n2 must still become leader.',
  },
  formerLeader: {
    title: 'A former leader is elected again',
    story: 'n1 steps down for the candidate n2, whose log is behind. n3 is down, so only n1 can win the next election.',
  },
  followersApply: {
    title: 'Followers store and apply a write',
    story: 'Nothing fails, so every server must apply x = 1, and the leader must then stop sending it.',
  },
  evenCommit: {
    title: 'Half of the servers cannot commit',
    story: 'The leader n1 reaches only one of the other three servers, so the write that it receives must not succeed.',
  },
  farBehind: {
    title: 'A follower is far behind a new leader',
    story:
      'n3 misses 15 writes, and the leader crashes. n2 must repair n3’s log, so that a read returns the last value, 15.',
  },
  pendingRequest: {
    title: 'A deposed leader has an unanswered request',
    story: 'n1 replicates an append, but is replaced before it hears back. The append must not take effect twice.',
  },
  firstRead: {
    title: 'A new leader gets a read at once',
    story:
      'n1 commits x = 1 and crashes before it can tell n2. n2 gets a read before it has repaired n3’s log, and must not return the old value.',
  },
  randomNetwork: {
    title: 'Random network faults',
    story: 'Clients read and write while the network splits, delays, loses and duplicates messages.',
  },

  voteSurvives: {
    title: 'A vote survives a restart',
    story: 'n2 votes for n1 and restarts. Then n3 asks for its vote in the same term, and must not get it.',
  },
  termSurvives: {
    title: 'A term survives a restart',
    story:
      'n3 learns a new term from a heartbeat, and n2 learns one from a request that it refuses. Then both restart.',
  },
  followerLog: {
    title: 'A write survives on the follower',
    story: 'n1 and n2 commit x = 1 and crash, and only the follower n2 restarts. A read must return 1.',
  },
  leaderLog: {
    title: 'A write survives on the leader',
    story: 'n1 and n2 commit x = 1 and crash, and only the former leader n1 restarts. A read must return 1.',
  },
  replacedEntry: {
    title: 'A replaced entry survives a restart',
    story:
      'n1 replaces its uncommitted write x = 1 with x = 2, which is then committed, and restarts. A read must return 2.',
  },
  tornVote1: tornVote(1),
  tornVote2: tornVote(2),
  tornVote3: tornVote(3),
  tornVote4: tornVote(4),
  tornAppend1: tornAppend(1),
  tornAppend2: tornAppend(2),
  tornAppend3: tornAppend(3),
  randomCrashes: {
    title: 'Random crashes',
    story: 'Clients read and write while servers crash and restart, sometimes in the middle of a handler.',
  },

  figure8: {
    title: 'Figure 8: an entry from an earlier term is on a majority',
    story:
      'n1 is elected again, copies an entry from its first term to n2, and crashes. n3 may still win and overwrite it.',
  },
  lateEntries: {
    title: 'An old AppendEntries arrives late',
    story:
      'A delayed heartbeat reaches n2 after it has stored x = 1. Then the leader crashes, and a read must return 1.',
  },
  lateAcknowledgement: {
    title: 'An acknowledgement arrives after the log has grown',
    story: 'The leader appends a write that reaches no follower. Then it receives responses to its earlier heartbeats.',
  },
  longerFollower: {
    title: 'A follower has more entries than the leader',
    story:
      'n1 still has an uncommitted entry when it acknowledges the heartbeats of n2. A write to n2 then reaches no follower.',
  },
  oldAcknowledgement: {
    title: 'An acknowledgement arrives from an earlier term',
    story:
      'n1 is leader for the second time when acknowledgements from its first term arrive. Its log has changed since.',
  },
  secondTerm: {
    title: 'A server becomes leader for the second time',
    story: 'n1 copies entries to n2, loses its own copies to another leader, and is elected again.',
  },
  loneCandidate: {
    title: 'A single server elects itself',
    story:
      'A cluster of one server got no leader. A candidate’s own vote can be a majority, so count the votes when the election starts too.',
  },
  loneLeader: {
    title: 'A single server commits a write',
    story:
      'A cluster of one server did not complete a write. The leader’s own copy can be a majority, so try to commit after appending too.',
  },
  twoDigitCommit: {
    title: 'The commit index passes 9 while a follower lags',
    story:
      'n3 has 2 writes, n2 has 11, and only the leader has the 12th when it crashes. Without a comparator, sort() puts 11 before 2.',
  },
  twoDigitIndex: {
    title: 'A candidate with 2 writes asks a voter with 11',
    story:
      'The leader crashes, and n3 must not win. JavaScript compares strings and arrays as text, where 2 comes after 11.',
  },
  twoDigitTerm: {
    title: 'The term passes 9 while a follower lags',
    story:
      'n3 misses eight elections and a write, so it must not win. JavaScript compares strings and arrays as text, where 2 comes after 10.',
  },
  oldConfirmation: {
    title: 'Old acknowledgements arrive during a read',
    story:
      'n1 has been replaced when it gets a read, and then responses to earlier heartbeats. They do not show that it still leads.',
  },
  oldSnapshot: {
    title: 'An old snapshot or batch of entries arrives late',
    story:
      'n3 catches up and stores a new write. Then the leader’s first attempt to update it arrives, which must not remove that write.',
  },
  resignedLeader: {
    title: 'A leader without a quorum is asked for its vote',
    story:
      'n1 loses its followers, and then a rival from its own term asks for its vote. Even if n1 has stepped down, it has voted in that term.',
  },
  randomFaults: {
    title: 'All faults at random',
    story: 'Clients read and write during crashes, pauses and network faults.',
  },
  randomEven: {
    title: 'Random changes of leader among four or six servers',
    story: 'Servers take turns as candidates and leaders, and often reach exactly half of the cluster.',
  },
  randomLongLogs: {
    title: 'Random faults with long logs',
    story:
      'Clients write without a break while one server after another is cut off or down. After a long rest, requests must succeed again.',
  },
  randomElections: {
    title: 'Random changes of leader',
    story: 'Servers take turns as candidates and leaders, while others restart and old messages arrive late.',
  },
};

export type TestId = keyof typeof en;

export const trackTestStrings = defineStrings('trackTests', en);

/** Each follows the words "The run did not reach its goal:". */
const goals = {
  stableLeader: 'one server is the only leader for a whole second.',
  newLeader: 'n2 or n3 becomes leader.',
  oneOfTwoLeaders: 'n2 becomes leader, and in the end one server is the only leader for 500 ms.',
  noLeader: 'no server becomes leader.',
  n1StaysLeader: 'n1 wins the first election, and stays leader for a whole second.',
  noWrite: 'n1 becomes leader, and the write of c1 does not succeed.',
  write: 'the write of c1 succeeds.',
  elevenWrites: 'the 11th write of c1 and the read of c2 succeed.',
  tenthElection: 'n2 wins the tenth election, and the read of c2 returns 2.',
  read15: 'the read of c2 returns 15.',
  anyLeader: 'a server becomes leader.',
  n1Leads: 'n1 becomes leader.',
  n2Leads: 'n2 becomes leader.',
  n3Leads: 'n3 becomes leader.',
  n1LeadsAgain: 'n1 is the leader in the end.',
  writeAndRead: 'the write of c1 succeeds, and the read of c2 returns 1.',
  read: 'the read of c2 succeeds.',
  read1: 'the read of c2 returns 1.',
  read2: 'the read of c2 returns 2.',
  read4: 'the read of c2 returns 4.',
};

export type GoalId = keyof typeof goals;

export const trackGoalStrings = defineStrings('trackGoals', goals);
