/** The English text of multi-primary replication. */
import { defineStrings } from '#model/language.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import { asTyped, propertyTexts, scenarioTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { NoteParams } from '#protocols/multi-primary/node/notes.ts';
import type { RuleName, SETTINGS } from '#protocols/multi-primary/node/settings.ts';
import type { TimerName } from '#protocols/multi-primary/node/state.ts';
import type { ScenarioId } from '#protocols/multi-primary/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/multi-primary/verify/properties.ts';
import { notes } from './en-notes.ts';
import { describeLoss, valueOrNone, view, type ViewStrings } from './en-view.ts';

export type Strings = StringsOf<{
  rules: RuleName;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: (typeof SETTINGS)[number]['key'];
  values: ValueOf<typeof SETTINGS>;
  timers: TimerName;
  view: ViewStrings;
}>;

const en: Strings = {
  name: 'Multi-primary',
  epoch: 'version',
  epochText: String,
  promise:
    'Every server accepts writes without waiting for the others. The servers merge their copies afterwards, and all end up with the same data.',
  survives: [
    'crashes and partitions: a client can read and write as long as it reaches one server',
    'lost, duplicated or reordered messages: anti-entropy brings every server up to date',
    'concurrent updates of counters and sets, which are merged without losing any',
    'concurrent writes to one register, if siblings are kept',
  ],
  fails: [
    'under last-writer-wins, only one of several concurrent writes is kept, although all were acknowledged',
    'with wall-clock timestamps, a fast clock can make later writes disappear',
    'it cannot enforce a limit across servers, so the last ticket can be sold twice',
    'it is not linearizable: a read returns whatever one server has received so far',
  ],
  rules: titledTexts({
    'merge-copies': `Merge copies
      A server merges a copy that it receives with its own. Without this rule, the received copy overwrites its own, so the result depends on the order of arrival.`,
    'tie-break': `Break ties between timestamps
      If two writes have the same timestamp, every server keeps the one with the greater ID. Without this rule, each server keeps the one that it received first.`,
    tombstones: `Deletes leave tombstones
      A delete is stored as a version of the register. Without this rule, it only erases the value, and a merge with an older copy keeps that value.`,
    'per-server-counts': `Each server has its own count
      A counter has one entry per server, and its value is their sum. Without this rule, all servers share one entry, so two concurrent increments count as one.`,
    'separate-decrements': `Decrements are counted separately
      A counter’s entries only grow, so a merge can take the larger one. Without this rule, a decrement lowers an entry, and the next merge undoes it.`,
    'observed-remove': `A remove affects only the adds that it has seen
      An element stays in a set if another server adds it concurrently. Without this rule, the remove also cancels that add.`,
    'anti-entropy': `Anti-entropy
      Each server regularly asks another one for the updates that it is missing. Without this rule, a lost message is never made up for.`,
    'persist-before-ack': `Writes are on disk before they are acknowledged
      A server syncs a write to disk before acknowledging it. Without this rule, a power failure can erase the only copy.`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      Convergence: `Copies converge
        Once faults and writes stop, all servers have the same data within a bounded time.`,
      StrongConvergence: `The same updates give the same value
        Two servers that have received the same updates of a key have the same value, in whatever order the updates arrived.`,
      NoLostUpdate: `No update is lost
        A server’s copy and its responses reflect every update that it has received, unless a later update was made on a server that had seen it. Last-writer-wins does not guarantee this.`,
      AcknowledgedWritesSurvive: `Acknowledged writes survive crashes
        A crash never erases the last copy of an acknowledged update.`,
      NonNegativeCounters: `Counters stay at or above zero
        The accepted updates of a counter never add up to less than zero. Each server checks only its own copy, so concurrent decrements can break this.`,
      Siblings: `Siblings were kept
        A register holds several values from concurrent writes.`,
      Replicated: `An update reached every server
        All servers have the same copy of a key.`,
    },
    {
      Convergence: ({ key, node, other, since }) =>
        `${node} and ${other} have different copies of ${key}, although there have been no faults and no writes for ${since} ms.`,
      StrongConvergence: ({ node, other, key, mine, theirs }) =>
        `${node} and ${other} have received the same updates of ${key}, but ${node} has ${valueOrNone(mine)} and ${other} has ${valueOrNone(theirs)}.`,
      NoLostUpdate: (params) =>
        'request' in params
          ? `${params.node}’s response to ${params.op} (${params.request}) does not match its copy.`
          : describeLoss(params),
      AcknowledgedWritesSurvive: ({ node, op, command }) =>
        `${op} (${command}) was acknowledged, but ${node} has lost it, and no other server has it.`,
      NonNegativeCounters: ({ node, key, total, known }) =>
        `${node} accepts a decrement of ${key} that leaves ${known} in its own copy, but the updates on all servers add up to ${total}.`,
      Siblings: ({ node, key, value }) => `${node} keeps concurrent values of ${key}: ${valueOrNone(value)}.`,
      Replicated: ({ key }) => `All servers have the same copy of ${key}.`,
    },
  ),
  failures: {
    NoLostUpdate: { what: 'An update was lost.', guarantee: 'that every update is kept' },
    NonNegativeCounters: {
      what: 'A counter was overdrawn.',
      guarantee: 'a lower limit',
    },
  },
  conditions: {
    'last-writer-wins': () => 'under last-writer-wins',
    'wall-clock-timestamps': () => 'with wall-clock timestamps',
    'type-conflict': () => 'when one key is created with two different types',
    'concurrent-decrements': () => 'when decrements are concurrent',
  },
  notes,
  scenarios: scenarioTexts({
    'write-anywhere': `Write to any server
      c1 writes to n1 while c2 writes to n2. Each server responds immediately and then sends its update to the others.`,
    'concurrent-writes': `Last writer wins
      During a partition, c1 writes “tea” and c2 writes “coffee”. Both writes are acknowledged, but only “coffee” remains.`,
    'clock-skew': `A fast clock loses a later write
      n1’s clock is five seconds ahead. c2 reads “old” and writes “new”, but “old” has the greater timestamp and stays.`,
    siblings: `Version vectors keep both writes
      The version vectors show that “tea” and “coffee” are concurrent, so both are kept until a later write replaces them.`,
    counter: `A counter that merges
      Both sides of a partition count likes. Each server has its own entry, so the merged counter includes them all.`,
    'last-ticket': `The last ticket is sold twice
      One ticket is left, and both sides of a partition sell it. The counter converges to −1.`,
    'shopping-cart': `A set that merges
      During a partition, c1 removes eggs and milk while c2 adds milk again. The merged cart has milk, but no eggs.`,
    'anti-entropy': `A server catches up
      n3 misses a write while it is down, and serves a stale read after it restarts. Anti-entropy then fetches the update.`,
    'arrival-order': `Overwriting instead of merging
      n1 and n2 each overwrite their own value with the other’s. They swap values and never agree.`,
    'shared-count': `One count for all servers
      Two servers raise a shared count from 0 to 1 at the same time. The merged counter is 1, so a like is lost.`,
  }),
  settings: {
    giveUpAfter: clientEnglish.settings.giveUpAfter,
    ...titledTexts({
      conflicts: `Conflicts in registers
        last-writer-wins: only the write with the greatest timestamp is kept. siblings: version vectors detect concurrent writes, and all of them are kept. Counters and sets are always merged.`,
      timestamps: `Timestamps
        Used only by last-writer-wins. wall-clock: a write gets the time on its server’s clock. hybrid: its timestamp is also greater than that of the value it replaces.`,
      pushWrites: `Send each write immediately
        On: a server sends each update to all others as soon as it accepts it. Off: updates spread only through anti-entropy.`,
      syncEvery: `Anti-entropy interval
        How often a server asks another one for the updates that it is missing.`,
      retryAfter: `Client timeout
        How long a client waits for a response. It then retries a read on another server, but abandons a write, because the write may already have been applied.`,
    }),
  },
  values: asTyped('siblings', 'last-writer-wins', 'wall-clock', 'hybrid'),
  timers: { sync: 'anti-entropy' },
  client: clientEnglish,
  view,
};

export const multiPrimaryStrings = defineStrings('multiPrimary', en);
