/** English for the scenarios: what each is called, and what to watch for. */
import { scenarioTexts } from '#protocols/kit/strings/texts.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';

export const englishScenarios = scenarioTexts<ScenarioId>({
  'two-groups': `Two groups, two writes
    Watch for the clients asking the controller, n1, which group has which shard. Then c1 writes a to g2, led by n3, and c2 writes b to g1, led by n2.`,
  'second-join': `A second group joins, and half the shards move
    Watch for g2, which joins at 700 ms and gets five of ten shards. g1 stops serving them, g2 fetches them into its own log and serves them, and only then does g1 delete its copies. c1 reads and writes all the time.`,
  'first-join': `The first group joins
    Watch for c1, which asks the controller for a newer configuration again and again, because its key belongs to no group. At 400 ms g1 joins and gets all ten shards, and c1 is served.`,
  leave: `A group leaves
    Watch for g1, which leaves at 500 ms: its shards, and no others, move to g2 and g3 with their data, and c1 can still read them.`,
  'stale-client': `A client with an old configuration
    Watch for c1, which does not know that shard 3 has moved to g1. It asks g2, is told that this is the wrong group, gets the newer configuration, and asks g1.`,
  'leader-dies-pulling': `A leader crashes in the middle of a move
    Watch for n6, the leader of g2, which crashes before shard 0 arrives from g1. g1 keeps its copy. The next leader of g2 finds in its log that the shard is missing, and fetches it.`,
  'controller-partition': `The controller is partitioned
    Watch for the join of g3, which has to wait while the servers of the controller cannot reach each other. g1 and g2 have their majorities, so c1 is served all the time.`,
  'hot-shard': `A hot shard is moved by hand
    Watch the load of g1: all writes go to its shards 0 and 2. At 600 ms shard 2 is moved to g2, and from then on each group has one of them.`,
  'range-split': `A range is split, moved and merged
    Watch for the range of the keys before n, which is split at f. The new range 2 moves to g2, is merged there with the range after it, and its keys are still found.`,
  'ring-join': `A group joins a ring
    Watch for the shards that move when g3 joins: all of them go to g3, and none between g1 and g2. The shares need not be equal.`,
  transfer: `A transfer between two groups
    Watch for 4 moving from a in g2 to b in g1. g2 coordinates, and every step is an entry in a group’s log. c2 has to wait while a is locked, and then reads both new values.`,
  'coordinator-dies': `The coordinator crashes and nobody is blocked
    Watch for n6, the leader of the coordinating group g2, which crashes before it has sent the decision. The next leader of g2 finds the transaction in the log and completes it, long before n6 is back.`,
  'move-waits': `A prepared transaction keeps its shard
    Watch for g1, which has prepared a transfer on shard 0 when the shard is to move to g2. The move waits for the decision, so the shard moves with the changed data.`,
  'needless-moves': `Broken: all shards are reassigned
    Watch for g3, which joins: all shards are distributed anew, and far more move than the three that g3 needs.`,
  'skipped-config': `Broken: a configuration is skipped
    Watch for g3: its leader n3 is cut off from the controller while two configurations are created, and then applies only the second.`,
  'old-map': `Broken: a client accepts an old configuration
    Watch for c1, which has configuration 1 and asks n3, a server of the controller that is cut off. It gets configuration 0 and accepts it.`,
  'two-owners': `Broken: two groups serve a shard
    Watch for shard 3, which moves from g2 to g1: g1 serves it at once without its data, while g2 still serves it, too. c2 asks g1 for a and is told that there is no such key.`,
  'lost-shard': `Broken: a shard is lost on the way
    Watch for g1, which deletes its copy of shard 0 as soon as it has sent it. The message is lost, and no group has the data any more.`,
  'forgotten-session': `Broken: sessions do not move
    Watch for c1, whose append is executed, but the answer is lost. The shard moves to g2 without the sessions, so g2 executes the repeated append, too: b is 122.`,
  'done-twice': `Broken: executed operations are not remembered
    Watch for the network duplicating c1’s request: both copies of the append are executed, and b is 122.`,
  'late-write': `Broken: the owner is checked only on arrival
    Watch for c1’s write, which reaches g1 while shard 0 still belongs to it. Its log entry comes after the configuration that gives the shard to g2, but g1 executes it all the same.`,
  'unlogged-vote': `Broken: a vote is sent before it is logged
    Watch for g1, which votes yes on the transfer and logs the prepare record only afterwards. If its leader n4 crashed in between, no other server of g1 would know of the vote.`,
  'unlogged-decision': `Broken: a decision is sent before it is logged
    Watch for g2, which sends its decision before it is in its log. If its leader n6 crashed in between, the next leader could decide differently.`,
  'early-unlock': `Broken: locks released too early
    Watch for the keys of the transfer, which are not locked after the votes. Others can read and overwrite them before the decision.`,
  'forgotten-commit': `Broken: a commit is forgotten
    Watch for g2, which commits the transfer and deletes its record at once, while the message to g1 is lost. When g1 asks, it is told to abort: 4 are taken from a, and b never gets them.`,
  'hasty-abort': `Broken: a new leader presumes abort
    Watch for n1, the new leader of g2, which does not know yet what its group has logged. g1 asks it about the transfer, and it answers abort, although the transfer is open in the log of g2.`,
  'late-request': `Broken: a late request is taken for a new one
    Watch for the first PREPARE from g2 to g1, which is slow. g1 has already committed the transfer when it arrives, prepares it again and commits it again: b gets 8.`,
  'late-decision': `Broken: a late decision replaces a later answer
    Watch for c1, which gives up on the transfer and appends 2 to e, but the answer is lost. Then the transfer is decided, and its answer replaces the later one. c1 repeats the append, which is executed again: e is 22.`,
  'torn-transfer': `Broken: a prepared transaction loses its shard
    Watch for g1, which has prepared the transfer but gives its shard away before the decision. The commit cannot write there: 4 are taken from a, and b gets nothing.`,
});
