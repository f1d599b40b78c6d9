/** The ring's English text. */
import { defineStrings } from '#model/language.ts';
import type { RingRule } from '#protocols/ring/node/rules.ts';
import type { ClientNoteParams } from '#protocols/shared/client/node/client.ts';
import { asTyped, noteTexts } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import type { RING_SETTINGS, RingSetting } from '#protocols/ring/node/settings.ts';
import type { TimerKind } from '#protocols/ring/node/state.ts';
import type { ScenarioId } from '#protocols/ring/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/ring/verify/properties.ts';
import { englishProperties } from './en-properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishScenarios, englishRules, englishSettings } from './en-texts.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type RingStrings = StringsOf<{
  rules: RingRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: RingSetting;
  values: ValueOf<typeof RING_SETTINGS>;
  timers: TimerKind;
  view: ViewStrings;
}>;

const english: RingStrings = {
  name: 'Hash ring (Dynamo)',
  system: 'Dynamo',
  epoch: 'ring version',
  epochText: String,
  promise:
    'Every key is stored on N servers of a ring, with no leader. Any reachable servers can accept writes, and the copies converge later.',
  survives: [
    'crashed or partitioned servers: other servers accept their writes and deliver them later',
    'partitions: with sloppy quorums, each side with at least W servers accepts writes, and no acknowledged write is lost',
    'messages that are lost, duplicated, delayed or reordered',
    'servers that join and leave while clients read and write',
  ],
  fails: [
    'it is not linearizable: even with R + W > N, one read may return the new value and a later read the old one',
    'with sloppy quorums or R + W ≤ N, a read may miss an acknowledged write',
    'concurrent writes are kept as siblings until a client merges them; with last-writer-wins, clocks decide which one is dropped',
    'a forwarded write that is retried may be applied twice, as in Riak: its value can reappear as a sibling, even after it was replaced or deleted',
    'a client sends each write only once, so the write times out if the server that it contacts is down',
    'data is lost if all the servers that hold it are lost permanently',
    'the response to a join or leave means only that it has begun: a server stays after all if overlapping departures would leave fewer than R or W members',
    'removals that overlap with other changes can still leave fewer than R or W members, and reads or writes then fail until a server joins',
    'a departure waits for every server that must receive its keys, and joins are refused meanwhile: restart or remove a server that is down',
    'even with strict quorums, a read can be stale if a partition keeps its servers from hearing that a join has finished',
    'a coordinator gives up after four reply timeouts, so a slower network needs a longer timeout',
  ],
  rules: englishRules,
  properties: englishProperties,
  failures: {
    Fresh: { what: 'A stale read.', guarantee: 'the latest value' },
    Resurrection: { what: 'A read missed a delete.', guarantee: 'that deleted values stay deleted' },
    Durable: { what: 'An acknowledged write was lost.', guarantee: 'that every write is kept' },
  },
  conditions: {
    'small-quorums': () => 'with R + W ≤ N',
    'sloppy-quorums': () => 'with sloppy quorums',
    'repeated-write': () => 'when a write is coordinated twice',
    'ring-change': () => 'across a change of the ring',
    'last-writer-wins': () => 'under last-writer-wins',
    siblings: () => 'when siblings are kept',
    'server-removed': () => 'after a server is removed',
    'no-anti-entropy': () => 'without anti-entropy',
  },
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: englishSettings,
  values: asTyped('siblings', 'last-writer-wins'),
  timers: {
    request: 'reply timeout',
    gossip: 'gossip',
    sync: 'anti-entropy',
    probe: 'probe',
    stream: 'fetch ranges again',
  },
  client: {
    ...clientEnglish,
    statuses: { ...clientEnglish.statuses, redirect: 'ask another server' },
    notes: {
      ...clientEnglish.notes,
      ...noteTexts<Pick<ClientNoteParams, 'client-follows' | 'client-pauses'>>({
        'client-follows': ({ to, seq }, node) => `${node} is redirected to ${to}
          A join or leave must be sent to the server concerned, so operation ${seq} goes to ${to}.`,
        'client-pauses': ({ from, seq }, node) => `${node} waits before retrying
          ${from} has received too few replies for operation ${seq}.`,
      }),
    },
  },
  view: englishView,
};

export const ringStrings = defineStrings('ring', english);
