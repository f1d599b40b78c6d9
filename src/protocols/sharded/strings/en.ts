/** The sharded store's English text. */
import { defineStrings } from '#model/language.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { asTyped, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { numberIn } from '#protocols/sharded/node/layout.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import type { SHARDED_SETTINGS, ShardedSetting } from '#protocols/sharded/node/settings.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/sharded/verify/properties.ts';
import { englishProperties, englishRules } from './en-properties.ts';
import { englishScenarios } from './en-scenarios.ts';
import { englishNotes } from './en-notes.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type ShardedStrings = StringsOf<{
  rules: ShardedRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: ShardedSetting;
  values: ValueOf<typeof SHARDED_SETTINGS>;
  /** Raft provides the names of its own timers. */
  timers: 'poll';
  view: ViewStrings;
}>;

const { retryAfter, giveUpAfter } = clientEnglish.settings;

const english: ShardedStrings = {
  name: 'Sharded store',
  epoch: 'group',
  searchEpoch: 'term',
  epochText: (epoch) => String(numberIn(epoch)),
  promise:
    'A single store spread over several groups of servers. It is linearizable for every key, even while shards move.',
  survives: [
    'server crashes, as long as each group keeps a majority',
    'shards that move while clients write: only the moving shards pause',
    'a leader that crashes in the middle of a move or a transaction: the next leader of its group continues',
    'clients with an old configuration: they are refused and fetch a newer one',
  ],
  fails: [
    'a group without a majority: its shards are unavailable and cannot move',
    'a controller without a majority: no shard can move, but all are still served',
    'logs that grow without limit: they are not compacted here',
  ],
  rules: englishRules,
  properties: englishProperties,
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: {
    ...titledTexts({
      groups: `Groups
The number of groups that can hold shards (g1, g2 and so on). The controller is an additional group, g0.`,
      joined: `Joined at the start
        How many groups hold shards at the start. The others can join later.`,
      replicas: `Servers per group
        How many servers each group has, if the cluster has enough.`,
      ownServers: `Separate servers
        Each group has its own servers, and the controller has the rest. If this is off, a server can be in several groups.`,
      shards: `Shards
        The number of shards into which the keys are initially divided.`,
      placement: `Placement
        slots: a hash of the key, modulo the number of shards. range: ranges of keys in alphabetical order. ring: shards are arcs of a hash ring, and each group has virtual nodes on it.`,
      points: `Virtual nodes
The number of positions that each group has on the hash ring. Applies only to ring placement.`,
      poll: `Poll interval
How often a group’s leader asks for the next configuration and resends unacknowledged requests.`,
      voteTimeout: `Vote timeout
        How long the coordinating group waits for votes before it aborts a transaction.`,
      electionTimeout: `Election timeout
        The minimum time that a follower waits to hear from its leader before starting an election. The maximum is twice as long.`,
      heartbeat: `Heartbeat
        How often a leader sends heartbeats.`,
    }),
    retryAfter,
    giveUpAfter,
  },
  values: asTyped('groups', 'servers', 'shards', 'slots', 'range', 'ring', 'points'),
  timers: { ...raftGroupStrings.en.timers, poll: 'poll' },
  client: clientEnglish,
  view: englishView,
};

export const shardedStrings = defineStrings('sharded', english);
