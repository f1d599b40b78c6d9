import { quantity } from '#base/english.ts';
import type { ChallengeId } from '#app/learn/exercises/challenges.ts';
import type { StartChange } from '#app/learn/exercises/start-change.ts';
import type { Obstacle } from '#checks/goals/obstacles.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';

const en = {
  notOpened: 'The exercise could not be opened.',
  noChallenge: (typed: string, meant: string | null, known: readonly string[]) =>
    `there is no challenge '${typed}'; ${meant === null ? `use one of: ${known.join(', ')}` : `did you mean ${meant}?`}`,
  outcomes: {
    leads: (server: string) => `${server} becomes the leader`,
    noLeader: 'There is no leader',
    twoLeaders: 'Two servers both think they are the leader',
    request: (id: string, command: string) => `Request ${id} (${command})`,
    succeeds: (request: string) => `${request} succeeds`,
    returns: (request: string, value: string) => `${request} returns ${value}`,
    fails: (request: string) => `${request} fails`,
    unknown: (request: string) => `${request} ends with an unknown result`,
    lost: (write: string) => `${write} is lost: no server has it any more`,
    violated: (property: string) => `“${property}” is violated`,
    down: (server: string) => `${server} goes down`,
    up: (server: string) => `${server} is running again`,
  },
  form: {
    nothing: 'write a question with options, a goal, or both',
    noQuestion: 'the options need a question',
    fewOptions: 'a question needs at least two options',
    sameOptions: 'two options have the same text',
    halfOption: 'an option needs both text and a condition',
    noneRight: 'no option comes true in this run; change one, or add “None of the other options”',
    severalRight: (options: readonly string[]) =>
      `only one option can be right, but these come true at the same time: ${options.join('; ')}`,
    right: (option: string) => `correct answer in this run: ${option}`,
    otherwise: 'right if no other option comes true',
    comes: (at: Millis) => `comes true at ${at} ms`,
    doesNotCome: (until: Millis) => `does not come true (played to ${until} ms)`,
    trueAtStart: "this already holds at the start; start earlier, or add a time such as 'for 1s'",
    solvesItself: (at: Millis) => `reached at ${at} ms without any action: students only have to press Play`,
    unsolved: 'not reached in your run or without any action; try the exercise to make sure that it can be solved',
    solved: (at: Millis, actions: number) =>
      `your run reaches it at ${at} ms with ${quantity(actions, 'action')}; it is not reached without any action`,
  },
  changes: {
    cluster: 'the run has a different protocol, cluster, network or seed',
    rules: 'a rule was switched on or off',
    settings: 'a setting was changed',
    plan: 'a planned event was moved or removed',
    past: 'the run was changed before the start of the task',
  } satisfies Record<StartChange, string>,
  obstacles: {
    forbiddenAction: 'the run uses an action that the task does not allow',
    tooManyActions: 'the run uses more actions than the task allows',
    lawBroken: 'a property is violated',
    tooLate: 'the time limit has passed',
    forbiddenEvent: 'an event occurred that the task does not allow',
  } satisfies Record<Obstacle, string>,
  /** `why` is shown once the challenge is solved. */
  challenges: {
    'first-leader': {
      title: 'Choose the first leader',
      task: 'Five Raft servers have just started. Make n3 the first leader.',
      hint: 'Select n3 and choose “Time out now”.',
      why: 'When all logs are equal, the first server to ask a majority for votes usually wins.',
    },
    'hand-over': {
      title: 'Change the leader',
      task: 'Make n3 the leader without a crash, a pause, a cut link or a partition. Pre-vote is on, so servers refuse an election while they hear from n1.',
      hint: 'A leader can hand over its role. Press “Request” and send the command transfer n3.',
      why: 'Raft can transfer leadership on request, so planned maintenance need not wait for a timeout.',
    },
    'two-leaders': {
      title: 'Two leaders at once',
      task: 'Make two Raft servers both think they are the leader, without violating any property.',
      hint: 'A leader that hears nothing cannot know that it was replaced. Select n1 and choose “Isolate” or “Pause”.',
      why: 'Raft guarantees at most one leader per term, not one leader at a time.',
    },
    'two-leaders-one-term': {
      title: 'Two leaders in one term',
      task: 'Here two of four servers count as a quorum. Get two leaders in the same term.',
      hint: 'Before a leader is elected, open “Network”, choose “Partition…” and make two groups of two.',
      why: 'Two halves of a cluster may have no server in common. Two majorities always overlap.',
    },
    'no-leader': {
      title: 'No leader, all servers up',
      task: 'Keep the cluster without a leader for one second. Do not crash or pause a server.',
      hint: 'No server may reach a majority. Open “Network” and raise “Loss”, or isolate the leader and two followers.',
      why: 'It is not enough for a majority to be running. Those servers must also be able to communicate.',
    },
    'crashes-only': {
      title: 'Steer an election with crashes',
      task: 'n1 is the leader. Make n3 the leader using only crashes.',
      hint: 'Each heartbeat gives the followers new random timeouts, so timing matters. Press “Next round”, then “Wait 50 ms” once or twice, and crash n1.',
      why: 'Random timeouts decide which server starts an election first.',
    },
    'disruptive-server': {
      title: 'Depose a healthy leader',
      task: 'Pre-vote is off. Make a leader step down even though it can still reach a majority.',
      hint: 'Isolate one follower until it starts an election, then press “Heal”.',
      why: 'Without pre-vote, a server that misses heartbeats increases its term, and the leader steps down when it sees that term in a reply.',
    },
    'unknown-outcome': {
      title: 'Stored, but not acknowledged',
      task: 'c1 has just sent a write. Make it give up even though a majority has stored the value.',
      hint: 'Step until n1 responds to c1. Then select the response and choose “Drop”.',
      why: 'A timeout does not tell a client whether its write took effect.',
    },
    'coordinator-crashes': {
      title: 'Two crashes, two outcomes',
      task: 'Use only crashes. Make all participants commit while the coordinator n1 is down. After it restarts at 600 ms, block the next transaction for a second.',
      hint: 'Crash n1 just after it announces its decision. In the next transaction, crash it while the votes are in flight.',
      why: 'A participant that has voted yes cannot decide on its own. It must wait until it reaches a server that knows the decision or has not voted yes.',
    },
    'truncated-entry': {
      title: 'Written, then removed',
      task: 'Make the leader n1 delete an entry from its log, without violating any property.',
      hint: 'Isolate n1, then select it and write there. Press “Heal” once the others have a new leader.',
      why: 'A later leader can overwrite an uncommitted entry.',
    },
    'chosen-unknown': {
      title: 'Chosen, but not learned',
      task: 'In Paxos, let a value be chosen and keep every server from learning it for 200 ms.',
      hint: 'The acceptors report their votes only to n1. Crash it at the right moment.',
      why: 'A value is chosen once a majority has accepted it in one ballot, even if no server knows it yet.',
    },
    'three-siblings': {
      title: 'Three values for one key',
      task: 'On the hash ring, make one read return three values. Use only client requests.',
      hint: 'Under “Request”, let c1, c2 and c3 each write a different value to x without reading it first. Read x once they have finished.',
      why: 'Writes made without seeing each other are concurrent, and the store keeps all of them.',
    },
    'last-writer-loses': {
      title: 'The last writer loses',
      task: 'Conflicts are resolved by timestamp. Make the store acknowledge a write and keep an older one instead.',
      hint: 'Move one server’s clock ahead under “More actions”, and write there. When that has succeeded, write at another server.',
      why: 'The highest timestamp wins, and it does not always belong to the latest write.',
    },
    'stale-read': {
      title: 'A legal stale read',
      task: 'In ZAB, give a client a result that is not linearizable, without violating any property.',
      hint: 'Isolate one follower, and write at the leader. As soon as that has succeeded, select the follower and read there.',
      why: 'ZooKeeper serves reads locally and does not guarantee that they are up to date.',
    },
    'slow-network': {
      title: 'Delay alone is enough',
      task: 'Make three-phase commit both commit and abort one transaction. You may only change latencies.',
      hint: 'Once the votes are in flight, open “Network” and set “Latency” to more than the timeout, such as 400 ms.',
      why: 'Three-phase commit treats a timeout as a crash, so it is safe only while delays are bounded.',
    },
    'expired-lease': {
      title: 'Read from an expired lease',
      task: 'Make a Raft leader serve a lease read after another leader has been elected.',
      hint: 'n1 measures its lease with its own clock. Set its rate to 0.1 under “More actions”, and isolate n1. Read there once another server leads.',
      why: 'A lease is safe only while clock drift stays within its assumed bound.',
    },
    'lost-write': {
      title: 'Acknowledged, then lost',
      task: 'Servers acknowledge entries before syncing them to disk. Get a write acknowledged, then elect a leader that is missing a committed entry.',
      hint: 'Isolate n3, and write at n1. Once that succeeds, cut n2’s power under “More actions”. Then press “Heal”, and make n3 time out.',
      why: 'A copy must not count towards a majority until it can survive a power failure.',
    },
    'figure-8': {
      title: 'Recreate Figure 8',
      task: 'Here leaders commit entries from older terms by counting copies. Elect a leader that is missing a committed entry.',
      hint: 'Isolate n5, and make n1 time out. Crash n1 once it commits entry 2. Then reconnect n5, whose last entry has term 3, and make it time out twice.',
      why: 'An entry from an older term can be overwritten even if a majority has it, until the leader commits an entry from its own term.',
    },
    'bug-of-2015': {
      title: 'The membership bug of 2015',
      task: 'New leaders can change the membership immediately, and n5 is not a member yet. Make it possible to elect a server that is missing a committed entry.',
      hint: 'Partition n1 and n5 from the other servers, and ask n1 to add n5. Make n2 time out. As soon as it wins, isolate n4, and let c2 ask n2 to remove n1.',
      why: 'Two single-server changes made in different terms can have majorities that do not overlap.',
    },
    'break-raft': {
      title: 'Break Raft',
      task: 'All rules are on. Violate one of Raft’s five safety properties, such as “at most one leader per term”.',
      hint: 'Try what worked before: partitions, pauses, power failures and wrong clocks.',
      why: 'There is no solution: with all rules on, Raft is safe under these faults. The model checker tries every schedule within its bounds and reports what it did not cover.',
    },
  } satisfies Record<ChallengeId, Readonly<Record<'title' | 'task' | 'hint' | 'why', string>>>,
};

export type FormStrings = (typeof en)['form'];

export const exerciseStrings = defineStrings('exercise', en);
