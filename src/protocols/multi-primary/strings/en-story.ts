/** The English sentences of multi-primary's rounds. The table that uses them is in `story/`. */
import { joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { commandText, does } from '#model/strings/en-phrases.ts';
import type { NoteParams, Resolution } from '#protocols/multi-primary/node/notes.ts';

type Nodes = readonly NodeId[];
type Value = string | null;

/** Beyond this many, keys are counted instead of listed. */
const MOST_LISTED = 4;

const copy = (key: string, value: Value): string => (value === null ? `no value for ${key}` : `${key} = ${value}`);

const OUTCOMES: { readonly [by in Resolution]: string } = {
  timestamps: 'The greater timestamp wins',
  siblings: 'Concurrent versions are kept as siblings',
  counter: 'The counts are merged',
  set: 'The adds and removes are merged',
  types: 'Only one of the two types can remain',
  overwrite: 'The copy that arrives overwrites the other',
};

export const multiPrimaryStoryStrings = defineStrings('multiPrimaryStory', {
  names: {
    write: 'Write',
    refused: 'Refused',
    read: 'Read',
    replicate: 'Replicate',
    conflict: 'Conflict',
    antiEntropy: 'Anti-entropy',
  },
  accepts: (node: NodeId, command: string, key: string, value: Value) =>
    `${node} accepts ${commandText(command)} without asking any other server.${
      commandText(command) === copy(key, value) ? '' : ` It now has ${copy(key, value)}.`
    }`,
  discards: (node: NodeId, command: string) =>
    `${node} acknowledges ${commandText(command)} but discards it, because its own copy wins on timestamps.`,
  refusesDecrement: (node: NodeId, key: string, value: number, amount: number) =>
    `${node} has ${key} = ${value}, so it refuses to subtract ${amount}.`,
  wrongType: (node: NodeId, command: string, key: string, type: string) =>
    `${node} refuses ${commandText(command)}, because ${key} is a ${type}.`,
  reads: (node: NodeId, key: string, ahead: Nodes) =>
    ahead.length > 0
      ? `${node} reads its own copy of ${key}, which is stale: ${does(ahead, 'has', 'have')} an update that it lacks.`
      : `${node} reads its own copy of ${key}, without asking any other server.`,
  update: (nodes: Nodes, from: NodeId, key: string, value: Value, more: number) =>
    `${does(nodes, 'receives', 'receive')} ${value === null ? `the deletion of ${key}` : copy(key, value)} from ${from}${
      more === 0 ? '' : ', along with other keys'
    }.`,
  resolve: (nodes: Nodes, { from, key, by, mine, theirs, value }: NoteParams['resolves-conflict']) =>
    `${does(nodes, 'has', 'have')} ${copy(key, mine)}, but ${from} sends ${copy(key, theirs)}. ${OUTCOMES[by]}, which leaves ${copy(key, value)}.`,
  sendsMissing: (node: NodeId, peer: NodeId, keys: readonly string[]) =>
    `${peer}’s version vectors show that it lacks updates of ${
      keys.length > MOST_LISTED ? quantity(keys.length, 'key') : joinList(keys)
    }, so ${node} sends them.`,
});
