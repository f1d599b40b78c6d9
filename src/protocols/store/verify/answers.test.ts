/** Checks short histories that are written out event by event. */
import { describe, expect, test } from 'vitest';
import { items } from '#base/sequence.ts';
import type { Effect, Outcome, Params } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { storeConfig, withDefaults, type StoreConfig } from '#protocols/store/node/settings.ts';
import type { Item } from '#protocols/store/node/wire.ts';
import { observeAnswers } from './answers.ts';
import { NO_ANSWERS, type Answers } from './findings.ts';

type Event = Effect<unknown, unknown>;

const begin = (op: 'get' | 'put', n: number, key = 'x'): Event => ({
  type: 'invoke',
  op: `c1.${n}`,
  command: { op, key },
});
const item = (write: number, version: number, tenure = 'first'): Item => ({
  value: `c1.${write}`,
  version,
  shard: 0,
  tenure,
});
const end = (n: number, result: Item | null, outcome: Outcome = 'ok'): Event => ({
  type: 'reply',
  op: `c1.${n}`,
  outcome,
  result,
});
const claim = (name: string, params: Params): Event => ({
  type: 'fact',
  fact: { type: 'claims', claim: name, with: params },
});
const takeover = (epoch: number, tenure: string, history: Params, shard = 0) =>
  claim('takes-over', { shard, epoch, tenure, history });
const hit = (n: number): Event => ({ type: 'note', note: 'cache-hit', with: { id: `c1.${n}` } });
const put = (n: number, version: number, tenure?: string) => [begin('put', n), end(n, item(n, version, tenure))];
const get = (n: number, result: Item | null) => [begin('get', n), end(n, result)];

/** A list of effects is one event. */
function answersTo(events: readonly (Event | Event[])[], settings: Partial<StoreConfig> = {}, duplicate = 0): Answers {
  const config = storeConfig({ config: withDefaults({ shards: 1, ...settings }) });
  const node = { state: {}, durable: null };
  const world = { nodes: { c1: node, cache: node, monitor: node }, network: { duplicate } };
  return events.reduce<Answers>((answers, event, seq) => {
    const effects = [event].flat();
    const moment = { node: effects[0]!.type === 'note' ? 'cache' : 'c1', effects, world: { ...world, seq, now: seq } };
    return observeAnswers(answers, moment as unknown as Moment, world as unknown as World, config);
  }, NO_ANSWERS);
}

const fieldOf = ({ listed }: Answers, field: string) => items(listed).map(({ params }) => params[field]);

const TWO_WRITES = [takeover(1, 'first', {}), ...put(1, 5), ...put(2, 6)];
const STALE_READ = [...TWO_WRITES, ...get(3, item(1, 5))];
const FAILOVER = takeover(2, 'second', { first: 6 });

describe('problems', () => {
  test.each<[string, readonly Event[], readonly string[]]>([
    ['a read of the latest write', [...TWO_WRITES, ...get(3, item(2, 6))], []],
    ['a slow read of an overwritten value', [begin('get', 3), ...TWO_WRITES, end(3, item(1, 5))], []],
    ['a read of a write that timed out', [begin('put', 1), end(1, null, 'unknown'), ...get(2, item(1, 5))], []],
    ['a read of an older write', STALE_READ, ['stale-read']],
    ['a read that misses the only write', [...put(1, 5), ...get(2, null)], ['stale-read']],
    ['a read that misses what another saw', [begin('put', 1), ...get(2, item(1, 5)), ...get(3, null)], ['stale-read']],
    ['a write with an old version', [...put(1, 5), ...put(2, 4)], ['write-out-of-order']],
    ['a write with two versions', [begin('put', 1), ...get(2, item(1, 5)), end(1, item(1, 7))], ['applied-twice']],
    ['a write that comes back', [...TWO_WRITES, ...get(3, item(1, 7))], ['applied-twice']],
    ['a write that returns another value', [...put(1, 5), begin('put', 2), end(2, item(1, 5))], ['unknown-value']],
    ['a value of another key', [begin('put', 1, 'y'), ...get(2, item(1, 5))], ['unknown-value']],
    ['an old value that was never written', [...TWO_WRITES, ...get(3, item(9, 4))], ['unknown-value']],
    [
      'a read after a refusal',
      [begin('put', 1), end(1, null, 'fail'), ...get(2, item(1, 5))],
      ['refused-write-applied'],
    ],
    [
      'a refusal after a read',
      [begin('put', 1), ...get(2, item(1, 5)), end(1, null, 'fail')],
      ['refused-write-applied'],
    ],
    ['a leader with all writes', [...TWO_WRITES, FAILOVER], []],
    [
      'two leaders in a row that lack two writes',
      [...TWO_WRITES, ...put(3, 7), takeover(2, 'second', { first: 5 }), takeover(3, 'third', { first: 5 })],
      ['lost-write', 'lost-write'],
    ],
    ['a write to a deposed primary', [takeover(2, 'second', {}), ...put(1, 5)], ['lost-write']],
    ['a deposed primary that restarts', [FAILOVER, ...put(1, 7, 'second'), takeover(1, 'again', {})], []],
  ])('%s', (_title, events, problems) => {
    expect(fieldOf(answersTo(events), 'problem')).toEqual(problems);
  });
});

describe('a setting excuses only the failures that it can cause', () => {
  const ASYNC = { replication: 'primary-async' } as const;
  const SYNC_ANY = { replication: 'primary-sync', readFrom: 'any' } as const;
  const LOSS = [...TWO_WRITES, takeover(2, 'second', { first: 5 })];
  const lostUpdate = [begin('put', 3), end(3, { ...item(3, 7), update: { read: 5, replaced: 6 } })];
  const twice = (tenure: string) => [...TWO_WRITES, FAILOVER, ...get(3, item(1, 7, tenure))];

  test.each<[string, Partial<StoreConfig>, readonly Event[], string | null]>([
    [
      'a stale read from the cache',
      { cache: true },
      [...TWO_WRITES, begin('get', 3), hit(3), end(3, null)],
      'cached-reads',
    ],
    ['a stale read that the cache did not answer', { cache: true }, STALE_READ, null],
    ['a stale read from any copy', { readFrom: 'any' }, STALE_READ, 'reads-from-any-copy'],
    ['an invented value from any copy', { readFrom: 'any' }, [...TWO_WRITES, ...get(3, item(9, 4))], null],
    [
      'a stale read of a write that a failover has rolled back',
      ASYNC,
      [takeover(1, 'first', {}), begin('put', 1), ...get(2, item(1, 7)), FAILOVER, ...get(3, null)],
      'asynchronous-replication',
    ],
    ['a stale read after a failover that lost nothing', ASYNC, [...TWO_WRITES, FAILOVER, ...get(3, item(1, 5))], null],
    [
      'a stale read after a failover that affected another key',
      ASYNC,
      [...TWO_WRITES, begin('put', 3, 'y'), FAILOVER, ...get(4, item(1, 5))],
      null,
    ],
    [
      'a lost update with fencing after a failover that lost nothing',
      { ...ASYNC, locks: 'fenced' },
      [...TWO_WRITES, FAILOVER, begin('put', 3), end(3, { ...item(3, 7, 'second'), update: { read: 5, replaced: 6 } })],
      null,
    ],
    ['a stale read before any failover', ASYNC, STALE_READ, null],
    [
      'a stale read after a failover in another shard',
      ASYNC,
      [takeover(1, 'a', {}, 1), takeover(2, 'b', {}, 1), ...STALE_READ],
      null,
    ],
    ['a write that an asynchronous primary loses', ASYNC, LOSS, 'asynchronous-replication'],
    ['a write that a synchronous primary loses', { ...SYNC_ANY, cache: true }, LOSS, null],
    ['a write that two primaries applied', SYNC_ANY, twice('second'), 'reads-from-any-copy'],
    ['a write that one primary applied twice', { ...ASYNC, readFrom: 'any' }, twice('first'), null],
    ['a write that two Raft leaders applied', { readFrom: 'any' }, twice('second'), null],
    ['a lost update without locks', {}, [...TWO_WRITES, ...lostUpdate], 'no-locks'],
    ['a lost update without fencing', { locks: 'unfenced' }, [...TWO_WRITES, ...lostUpdate], 'no-fencing'],
    ['a lost update with fencing', { ...ASYNC, locks: 'fenced' }, [...TWO_WRITES, ...lostUpdate], null],
  ])('%s', (_title, settings, events, cause) => {
    expect(fieldOf(answersTo(events, settings), 'cause')).toEqual([cause]);
  });

  test('a refused write may take effect only if messages are duplicated', () => {
    const events = [begin('put', 1), end(1, null, 'fail'), ...get(2, item(1, 5))];
    expect(fieldOf(answersTo(events), 'cause')).toEqual([null]);
    expect(fieldOf(answersTo(events, {}, 0.1), 'cause')).toEqual(['duplicated-messages']);
  });

  test('an excused failure does not hide a violation in the same event', () => {
    const events = [...TWO_WRITES, begin('get', 3), begin('get', 4), hit(3), [end(3, null), end(4, null)]];
    const { latest, counts } = answersTo(events, { cache: true });
    expect(counts).toEqual({ NoStaleReads: 2 });
    expect(latest!['NoStaleReads']).toMatchObject({ id: 'c1.4', cause: null });
  });
});
