/** English for the sharded store. */
import { asTyped, titledTexts } from '#protocols/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { numberIn } from '#protocols/sharded/node/layout.ts';
import type { StringsOf, ValueOf } from '#protocols/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import type { SHARDED_SETTINGS, ShardedSetting } from '#protocols/sharded/node/settings.ts';
import type { ScenarioId } from '#protocols/sharded/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/sharded/verify/properties.ts';
import type { ShardedRule } from '#protocols/sharded/verify/rules.ts';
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

export const english: ShardedStrings = {
  name: 'Sharded store',
  epoch: 'group',
  epochText: (epoch) => String(numberIn(epoch)),
  promise:
    'One store over many groups of servers. It is linearizable, whichever group has a key and while shards move.',
  survives: [
    'crashes of servers, as long as each group keeps a majority',
    'shards that move while clients write: only the moving shards pause',
    'a leader that crashes in the middle of a move or a transaction: the next leader of its group continues',
    'clients with an old configuration: they are told so, and ask for a newer one',
  ],
  fails: [
    'a group without a majority: its shards are not served, and cannot move',
    'the controller without a majority: no shard can be moved, but all are served where they are',
    'logs that grow without limit: they are not compacted here',
  ],
  rules: englishRules,
  properties: englishProperties,
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: {
    ...titledTexts({
      groups: `Groups
        How many groups there are that can have shards: g1, g2, …. The controller is another group, g0.`,
      joined: `Joined at the start
        How many of them have shards at the start; the others can join later.`,
      replicas: `Servers per group
        How many servers each group has. A server can be in several groups.`,
      shards: `Shards
        Into how many parts the keys are divided at the start.`,
      placement: `Placement
        slots: a hash of the key, modulo the number of shards. range: ranges of keys in alphabetical order. ring: shards are arcs of a hash ring, and each group has points on it.`,
      points: `Points on the ring
        How many points each group has on the hash ring. Only for the placement ring.`,
      poll: `Poll
        How often the leader of a group asks for the next configuration, and repeats requests that were not confirmed.`,
      voteTimeout: `Wait for votes
        How long the coordinating group waits for votes before it aborts a transaction.`,
      electionTimeout: `Election timeout
        The shortest time without a message from its leader after which a follower starts an election. The longest is twice as long.`,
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
