import { defineStrings } from '#model/language.ts';

/** Text between backticks is shown as code. Section numbers refer to the extended version of the Raft paper. */
const en = {
  'raft-1': {
    title: 'Election',
    aim: 'Elect one leader per term, and replace it when it fails.',
    explanation: [
      'Raft divides time into numbered terms, and each term has at most one leader. A server that hears nothing from a leader starts the next term and asks the others for their votes. Each server votes once per term, so only one candidate can get a majority (§5.2).',
      'Every server runs your file. The lab calls one handler at a time, when a timer fires or a message arrives. A handler changes `node.state`, sends messages and sets timers. The TODO comments show where each rule goes.',
    ],
    rules: [
      'When the `election` timer fires, increase `currentTerm`, become a candidate, vote for yourself, restart the timer and send `RequestVote` to `node.others`.',
      'If any message has a higher term than yours, adopt that term, clear `votedFor` and become a follower, before you handle the message. A leader that steps down also cancels its `heartbeat` timer and restarts its election timer.',
      'Respond to `RequestVote` with a `Vote`. Grant it only if the request is for your current term and you have not voted for another server. If you grant it, set `votedFor` and restart the election timer.',
      'A candidate collects the servers that grant it their vote in its current term in `state.votes`. With `node.majority` of them, including itself, it becomes leader. It cancels its election timer and sends `AppendEntries` at once, and then every 50 ms with the `heartbeat` timer.',
      'Respond to `AppendEntries` with `Appended` and your term. Unless its term is lower than yours, also become a follower, set `leader` to the sender and restart the election timer.',
    ],
    hints: [
      'Write one function for the second rule, and call it first in all four message handlers.',
      'A timer fires once. `node.setTimer(name, ms)` starts or restarts it, and `node.cancelTimer(name)` stops it.',
      'The network can delay and duplicate messages. Keep the names of the voters in `state.votes`, start each election with only your own, and check the term of every vote.',
      'Keep the timer’s name, `election`, and its timeout of 150 to 300 ms. The tests rely on both.',
      '`console.log` writes to the explanation of the event. Variables outside `node.state` are reset before every handler.',
    ],
  },
  'raft-2': {
    title: 'Replication',
    aim: 'Copy each request to a majority before you reply to its client.',
    explanation: [
      'The leader appends each request to its log and copies the log to its followers. Once a majority has an entry, the leader commits it, applies it and replies to the client (§5.3).',
      'Followers can miss entries, or keep some from a leader that failed. So each `AppendEntries` names the entry that comes just before its new ones, and a follower accepts it only if it has that entry. Indices start at 1, as in the paper. Your file already has two helpers: `termAt(state, index)` and `commit(node, index)`.',
    ],
    rules: [
      'In `request`, a leader appends `{ term: state.currentTerm, request }` to its log, also for a read, and sends `AppendEntries`.',
      'A new leader sets each follower’s `nextIndex` to the length of its log plus 1, and `matchIndex` to 0.',
      'Every `AppendEntries`, including a heartbeat, carries `prevLogIndex` (the follower’s `nextIndex` minus 1), that entry’s term as `prevLogTerm`, the `entries` after it, and `leaderCommit` (the leader’s `commitIndex`).',
      'A follower responds with `success: false` if the message’s term is lower than its own, or if its entry at `prevLogIndex` does not have `prevLogTerm`.',
      'Otherwise it appends the entries that it lacks. Where an entry of its own has a different term, it first deletes that entry and all later ones. Its log now matches up to `prevLogIndex + entries.length`, so it responds with that as `matchIndex`, and commits up to that index or `leaderCommit`, whichever is lower.',
      'After a success, the leader updates the follower’s `matchIndex` and `nextIndex`, and commits the highest index that a majority has, counting itself. After a failure, it decreases `nextIndex`, but not below 1.',
      '`RequestVote` carries `lastLogIndex` and `lastLogTerm`. Refuse a candidate whose last term is lower than yours, or whose last term is the same and whose log is shorter (§5.4.1).',
    ],
    hints: [
      'The entries after `prevLogIndex` are `state.log.slice(prevLogIndex)`.',
      '`termAt` returns 0 for index 0 and for a missing entry, so one comparison with `prevLogTerm` covers every case.',
      'Use one function for heartbeats and for new entries. After a failure, the next heartbeat is the retry.',
      'Only a leader handles `Appended`, and only if the response is from its current term.',
    ],
  },
  'raft-3': {
    title: 'Persistence',
    aim: 'Keep votes and entries when a server crashes and restarts.',
    explanation: [
      'A server that restarts has only what it wrote to disk. If it forgets its vote, it can vote twice in one term. If it forgets an entry that it acknowledged, a committed write can be lost.',
      '`node.persist()` writes the fields that are listed in `persistent`, and a crash resets all others to their initial values. A server can crash between any two calls on `node`, so the order of the calls in a handler matters.',
    ],
    rules: [
      'List `currentTerm`, `votedFor` and `log` in `persistent`.',
      'Call `node.persist()` after you change any of them, and before you send the next message.',
    ],
    hints: [
      'They change in five places: when a server starts an election, sees a higher term, grants a vote, accepts entries or accepts a request.',
      'Do not persist `commitIndex`, `lastApplied` or `data`. A restarted server learns the commit index from the leader, and applies its log again.',
    ],
  },
  'raft-4': {
    title: 'Figure 8 and late messages',
    aim: 'Stay correct when leaders change quickly and old messages arrive.',
    explanation: [
      'An entry that is on a majority can still be lost. Suppose that a leader copies an entry from an earlier term to a majority and then crashes. A server whose last entry has a later term can still win the next election, and it overwrites the entry. This is Figure 8 of the paper (§5.4.2).',
      'Messages can also arrive long after they were sent, when the log or the term has changed. The last four tests play about 250 random runs, which look for mistakes that no other test was written for, so they take longer than the rest.',
    ],
    rules: [
      'A leader commits an index by counting replicas only if that entry is from its current term. This commits all earlier entries too.',
      'A late `AppendEntries` must not remove entries that match the leader’s log.',
      'A late `Appended` tells the leader only about the entries that it acknowledges, and nothing if it is from an earlier term.',
    ],
    hints: [
      'If you followed step 2 and its hints, you only need to add the first rule.',
      'A random run that fails is shrunk before you see it, and it is the same run every time. Step back from the violation, and compare the servers’ logs and terms.',
    ],
  },
};

export const stepStrings = defineStrings('trackSteps', en);
