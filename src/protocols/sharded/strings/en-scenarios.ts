/** English titles and descriptions of the scenarios. */
import { scenarioTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';

export const englishScenarios = scenarioTexts<ScenarioId>({
  'two-groups': `Two groups, two writes
The clients ask the controller, n1, which group has which shard. Then c1 writes a to g2 (n3), and c2 writes b to g1 (n2).`,
  'second-join': `A second group joins, and half the shards move
g2 joins and is assigned half of the shards. g1 stops serving them, g2 copies them and serves them, and only then does g1 delete its copies. A write waits until its shard has arrived.`,
  'first-join': `The first group joins
c1’s key has no owner, so it keeps asking the controller for a newer configuration. Then g1 joins and gets all the shards, and c1’s request succeeds.`,
  leave: `A group leaves
g1 leaves at 500 ms. Only its shards move, to g2 and g3, and c1 can still read their data.`,
  'stale-client': `A client with an old configuration
c1 does not know that shard 3 has moved to g1. It asks g2, learns that this is the wrong group, fetches the newer configuration and asks g1.`,
  'leader-dies-pulling': `A leader crashes in the middle of a move
The leader of g2 crashes before shard 0 arrives from g1. g1 keeps its copy. The next leader sees in g2’s log that the shard is missing, and fetches it.`,
  'controller-partition': `The controller is partitioned
g3 cannot join while the controller’s servers are partitioned. g1 and g2 still have majorities, so c1 is served throughout.`,
  'hot-shard': `A hot shard is moved manually
All writes go to shards 0 and 2, both in g1. Shard 2 is moved to g2, and the two groups then share the load.`,
  'range-split': `A range is split, moved and merged
The range of keys before n is split at f. The new range 2 moves to g2 and is merged with the range after it, and its keys can still be read.`,
  'ring-join': `A group joins a ring
When g3 joins, every shard that moves goes to g3, and none moves between g1 and g2. The groups may end up with unequal shares.`,
  transfer: `A transfer between two groups
A transaction moves 4 from a in g2 to b in g1. g2 coordinates, and every step is an entry in a group’s log. c2 waits while a is locked, and then reads its new value.`,
  'coordinator-dies': `The coordinator crashes and nothing blocks
The leader of the coordinating group, g2, crashes before sending the decision. The next leader finds the transaction in g2’s log and completes it while the old one is still down.`,
  'move-waits': `A prepared transaction keeps its shard
Shard 0 is assigned to g2 while g1 has a transfer prepared on it. The move waits for the decision, so the shard moves with the updated data.`,
  'needless-moves': `Broken: all shards are reassigned
When g3 joins, all shards are reassigned, and far more move than the three that g3 needs.`,
  'skipped-config': `Broken: a configuration is skipped
g3 cannot reach the controller while two configurations are created, and then applies only the second.`,
  'old-map': `Broken: a client accepts an old configuration
c1 has configuration 1 and queries n3, an isolated controller server. It receives configuration 0 and accepts it.`,
  'two-owners': `Broken: two groups serve a shard
Shard 3 moves from g2 to g1. g1 serves it immediately, without the data, while g2 is still serving it. c2 reads a from g1 and finds no such key.`,
  'lost-shard': `Broken: a shard is lost in transit
g1 deletes its copy of shard 0 as soon as it has sent it. The message is lost, so no group has the data any more.`,
  'forgotten-session': `Broken: sessions do not move
c1’s append is executed, but the response is lost. The shard moves to g2 without its sessions, so g2 also executes the retry, and b becomes 122.`,
  'done-twice': `Broken: executed operations are not remembered
The network duplicates c1’s request. Both copies of the append are executed, and b becomes 122.`,
  'late-write': `Broken: the owner is checked only on arrival
c1’s write reaches g1 while it still owns shard 0. The write is logged after the configuration that gives the shard to g2, but g1 executes it anyway.`,
  'unlogged-vote': `Broken: a vote is sent before it is logged
g1 votes yes on the transfer before logging the prepare record. If its leader crashed in between, no other server in g1 would know about the vote.`,
  'unlogged-decision': `Broken: a decision is sent before it is logged
g2 sends its decision before logging it. If its leader crashed in between, the next leader could decide differently.`,
  'early-unlock': `Broken: locks released too early
The transfer’s keys are unlocked as soon as it is prepared, so other clients can read and overwrite them before the decision.`,
  'forgotten-commit': `Broken: a commit is forgotten
g2 commits the transfer and immediately deletes its record, but the message to g1 is lost. When g1 asks, it is told to abort, so a loses 4 and b never receives it.`,
  'hasty-abort': `Broken: a new leader presumes abort
The new leader of g2 has not yet applied its group’s log. When g1 asks about the transfer, that leader replies “abort”, although the transfer is open in that log. g2 later commits it.`,
  'late-request': `Broken: a late request is mistaken for a new one
The first PREPARE from g2 to g1 is delayed. It arrives after g1 has committed the transfer, so g1 prepares and commits it again, and b receives 8.`,
  'late-decision': `Broken: a late decision replaces a later response
c1 gives up on the transfer and appends 2 to e, but the response is lost. The transfer is then decided, and its response replaces the later one. c1 retries the append, which is executed again, so e becomes 22.`,
  'torn-transfer': `Broken: a prepared transaction loses its shard
g1 prepares the transfer but gives its shard away before the decision. The commit cannot write to the shard, so a loses 4 and b receives nothing.`,
});
