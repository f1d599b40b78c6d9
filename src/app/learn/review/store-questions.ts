/** Questions about the way of a request through the whole store. */
import { notesAt, notesBefore, outcomeOf } from './notes.ts';
import type { QuestionMaker } from './question.ts';
import { reviewStrings } from './strings/en.ts';

/** Asked when a second router gets a request for a key. */
export const shardOfKey: QuestionMaker = (branch, seq, language) => {
  const call = notesAt(branch, seq).find(({ name }) => name === 'routes-call');
  if (call === undefined) return [];
  const { node, params } = call;
  const earlier = notesBefore(branch, seq).findLast(
    (note) => note.name === call.name && note.params['key'] === params['key'],
  );
  if (earlier === undefined || earlier.node === node) return [];
  const strings = reviewStrings[language].route;
  const shards = Array.from({ length: Number(branch.scenario.config['shards']) }, (_, shard) => `s${shard + 1}`);
  return [
    {
      kind: 'route',
      asked: seq - 1,
      answered: seq,
      given: strings.given(earlier.node, params['key'] as string, earlier.params['shard'] as string, node),
      ask: strings.ask(node),
      options: shards.map((say) => ({ say, comes: `note routes-call ${node} shard=${say}` })),
      outcome: outcomeOf(branch, call, language),
    },
  ];
};

const isLookUp = ({ name }: { readonly name: string }): boolean => name === 'cache-hit' || name === 'cache-miss';

/** A miss is asked about only for a key's first read, because a later one depends on whether the reply has arrived. */
export const cacheResult: QuestionMaker = (branch, seq, language) => {
  const lookUp = notesAt(branch, seq).find(isLookUp);
  if (lookUp === undefined) return [];
  const key = lookUp.params['key'] as string;
  const readers = notesBefore(branch, seq).filter((note) => isLookUp(note) && note.params['key'] === key).length;
  if (lookUp.name === 'cache-miss' && readers > 0) return [];
  const strings = reviewStrings[language].cache;
  const options = [
    { say: strings.miss, comes: 'note cache-miss' },
    { say: strings.hit, comes: 'note cache-hit' },
  ];
  const [given, outcome] = [strings.given(key, readers), outcomeOf(branch, lookUp, language)];
  return [{ kind: 'route', asked: seq - 1, answered: seq, given, ask: strings.ask, options, outcome }];
};
