import { defineStrings } from '#model/language.ts';

export const diagnosisStrings = defineStrings('raftDiagnosis', {
  at: (millis: number, event: number, what: string) => `At ${millis} ms (event ${event}), ${what}`,
  silent: 'In this run, no server sent a message to another one.',
  noLeader: 'In this run, no server became leader.',
  oneLeader: (node: string, term: number) => `In this run, only ${node} became leader, in term ${term}.`,
  leaders: (count: number, node: string, term: number) =>
    `In this run, a leader was elected ${count} times, and the last was ${node} in term ${term}.`,
  nothingApplied: 'No server applied an entry.',
  applied: (index: number) => `The highest index that any server applied was ${index}.`,
  openTheRun: 'The lab cannot tell the cause. Open the run, and look for the first step that differs from the rules.',
  missing: (names: readonly string[]) => `It could check more rules if it found these names: ${names.join(', ')}.`,
  /** Each follows `at`. It says what the run shows, and then gives the rule. */
  deviations: {
    ignoredTerm: (node: string, type: string, term: number, own: number) =>
      `${node} received ${type} of term ${term}, but stayed in term ${own}. Any request or response with a higher term makes a server a follower in that term (§5.1).`,
    stayedLeader: (node: string, term: number) =>
      `${node} moved to term ${term}, but stayed leader. A higher term makes a server a follower (§5.1).`,
    stayedCandidate: (node: string, leader: string, term: number) =>
      `${node} heard from ${leader}, the leader of term ${term}, but stayed a candidate. A candidate follows the leader of its own term too (§5.2).`,
    noTimer: (node: string) =>
      `${node} was left without an election timer, although it was not the leader. Followers and candidates always need one.`,
    fixedTimeout: (node: string, millis: number) =>
      `${node} set an election timeout of exactly ${millis} ms, like every other one in this run. Timeouts must be random, or the vote can split again and again (§5.2).`,
    heartbeatWithoutRestart: (node: string, leader: string) =>
      `${node} received AppendEntries from the current leader ${leader}, but did not restart its election timer. Restart it whether or not the logs match.`,
    voteWithoutRestart: (node: string, candidate: string) =>
      `${node} voted for ${candidate}, but did not restart its election timer. A voter must give the candidate time to win.`,
    restartForOldLeader: (node: string, term: number, own: number) =>
      `${node} restarted its election timer for AppendEntries of term ${term}, although it was in term ${own}. Only the current leader’s heartbeats count.`,
    restartForRefusal: (node: string, candidate: string) =>
      `${node} refused to vote for ${candidate}, but restarted its election timer. Restart it when you grant a vote, not when you refuse one or only see a higher term.`,
    lateHeartbeat: (node: string, millis: number) =>
      `${node} became leader, and then sent nothing for ${millis} ms. A new leader sends heartbeats at once (§5.2).`,
    voteInOldTerm: (node: string, candidate: string, term: number, own: number) =>
      `${node} granted ${candidate}’s request for a vote in term ${term}, although it was in term ${own}. Refuse requests from earlier terms (§5.1).`,
    votedTwice: (node: string, second: string, first: string, term: number) =>
      `${node} voted for ${second} in term ${term}, after it had voted for ${first}. A server votes for at most one candidate per term.`,
    outdatedCandidate: (node: string, candidate: string, theirs: string, own: string) =>
      `${node}, whose log had the terms ${own}, voted for ${candidate}, which had ${theirs}. Refuse a candidate whose last term is lower, or the same with a shorter log (§5.4.1).`,
    keptVote: (node: string, term: number, earlier: string) =>
      `${node} moved to term ${term} and refused its vote, with votedFor still set to ${earlier}. Clear votedFor when you move to a higher term.`,
    refusedAgain: (node: string, candidate: string, term: number) =>
      `${node} refused ${candidate}, for which it had already voted in term ${term}. Grant a repeated request, because the first response may be lost.`,
    clearedVote: (node: string, candidate: string, term: number) =>
      `${node} cleared its vote for ${candidate}, but stayed in term ${term}. Clear votedFor only when the term changes.`,
    noOwnVote: (node: string, term: number) =>
      `${node} asked for votes in term ${term} without setting votedFor to itself. A candidate must record its own vote.`,
    tooFewVotes: (node: string, term: number, votes: number, servers: number) =>
      `${node} became the leader of term ${term} with only ${votes} of ${servers} votes, including its own. It needs more than half. Count each server once, and only if it granted its vote in this term.`,
    obeyedOldLeader: (node: string, term: number, own: number) =>
      `${node} accepted AppendEntries of term ${term}, although it was in term ${own}. Reject requests from earlier terms (§5.1).`,
    acceptedMismatch: (node: string, index: number, term: number, log: string) =>
      `${node} accepted AppendEntries that required entry ${index} to have term ${term}, but its log had the terms ${log}. Check prevLogIndex and prevLogTerm in every message, with or without entries (§5.3).`,
    wrongLog: (node: string, before: string, after: string, expected: string) =>
      `${node} accepted AppendEntries, and the terms in its log went from ${before} to ${after} instead of ${expected}. Delete entries only from the first conflict to the end, and then append those that you lack (§5.3).`,
    committedUnmatched: (node: string, index: number, matched: number) =>
      `${node} applied its entry ${index}, which differs from the leader’s. The message confirmed its log only up to index ${matched}. Commit no further than prevLogIndex + entries.length.`,
    acknowledgedUnmatched: (node: string, index: number, matched: number) =>
      `${node} acknowledged index ${index}, but the message confirmed its log only up to index ${matched}. Acknowledge only prevLogIndex + entries.length.`,
    aheadOfLeader: (node: string, index: number, limit: number) =>
      `${node} applied entry ${index}, although leaderCommit was ${limit}. A follower commits no further than the leader has.`,
    tooFewCopies: (node: string, index: number, copies: number, servers: number) =>
      `${node} committed entry ${index}, which only ${copies} of ${servers} servers had stored. More than half must have it, and a follower counts only for entries that it has acknowledged in this term.`,
    committedOldTerm: (node: string, index: number, term: number, own: number) =>
      `${node} committed entry ${index} of term ${term}, although no entry of its own term ${own} was on a majority. Count replicas only for entries of the current term (§5.4.2).`,
    neverBackedUp: (node: string, follower: string, index: number, times: number) =>
      `${follower} had rejected ${times} AppendEntries in a row from ${node}, all with prevLogIndex ${index}. After a rejection, decrease nextIndex and try again (§5.3).`,
    resentEntries: (node: string, follower: string, index: number, times: number) =>
      `${follower} had acknowledged ${times} messages in a row in which ${node} sent it the entries after index ${index}. After a success, update nextIndex (§5.3).`,
    neverApplied: (node: string, index: number, other: string) =>
      `${node} applied entry ${index}, but ${other} never applied anything. Followers commit and apply entries too, when leaderCommit tells them to.`,
    repliedEarly: (node: string, client: string, index: number) =>
      `${node} replied to ${client} before any server had applied its request, entry ${index}. Reply only after the entry is committed and applied.`,
    readTooEarly: (node: string, client: string, own: number, needed: number) =>
      `${node} answered ${client}’s read with its log applied only up to index ${own}, although entry ${needed} was committed before the read arrived. Put reads in the log, or first commit an entry of your term and confirm that you are still the leader (§8).`,
    redirectedPending: (node: string, client: string, index: number) =>
      `${node} redirected ${client}’s request, which was already entry ${index} of its log. The client sent it again, so it ended up in a log twice. Do not redirect a request that may still be committed.`,
    voteBeforePersist: (node: string, candidate: string) =>
      `${node} sent its vote to ${candidate} and crashed, without that vote on disk. Call node.persist() before you send the vote.`,
    acknowledgedBeforePersist: (node: string, index: number) =>
      `${node} acknowledged entry ${index} and crashed, without that entry on disk. Call node.persist() before you acknowledge entries.`,
    forgot: (node: string, field: string, is: string, was: string) =>
      `${node} restarted with ${field} = ${is} instead of ${was}. That field must be listed in persistent, and every change needs node.persist() before the next message.`,
  },
});
