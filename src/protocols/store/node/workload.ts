/** What the users ask for: the core workloads of YCSB, except for E, because the store has no scans. */
import { randomAt, streamNamed } from '#base/named-random.ts';
import { CHUNK_HASHES, digestWord } from '#chunking/digests.ts';
import type { Env } from '#model/protocol.ts';
import type { NewRequest, Workload } from '#protocols/shared/load/node/generator-state.ts';
import { generatorConfig } from '#protocols/shared/load/node/settings.ts';
import { uriOf } from '#protocols/shared/load/node/users.ts';
import { chunkKey } from './layout.ts';
import { storeConfig } from './settings.ts';
import { BALANCER, interned } from './topology.ts';
import type { Operation } from './wire.ts';

const WRITES = streamNamed('store writes');
const CHUNKS = streamNamed('store chunks');
const WRITE_PERCENT = { 'ycsb-a': 50, 'ycsb-b': 5, 'ycsb-c': 0, 'ycsb-f': 50 } as const;
/** Workload D inserts with 5% of its requests. */
const INSERT_EVERY = 20;
const TARGETS = [BALANCER];

const choose: NonNullable<Workload<Operation>['choose']> = (env, user, sequence, number) => {
  const { workload } = storeConfig(env);
  const { keys, writes } = generatorConfig(env);
  const uri = uriOf(env, user, sequence);
  if (workload !== 'ycsb-d') {
    const percent = workload === 'custom' ? writes : WRITE_PERCENT[workload];
    return { method: 100 * randomAt(env.seed!, WRITES, user, sequence) < percent ? 'POST' : 'GET', uri };
  }
  // Clients take turns to number the new keys. A read counts the key's rank back from the newest one.
  const newest = keys + Math.floor(number / INSERT_EVERY) * env.clients.length - env.clients.indexOf(env.self);
  if (number % INSERT_EVERY === 0) return { method: 'POST', uri: `/k${newest}` };
  return { method: 'GET', uri: `/k${Math.max(1, newest + 1 - Number(uri.slice('/k'.length)))}` };
};

const MOST_REUSED_KEYS = 2_000;
const reusedKeys = new Map<string, string>();

/** A key is looked up many times on its way through the store, which is faster if its string is reused. */
function keyOf(uri: string): string {
  let key = reusedKeys.get(uri);
  if (key !== undefined) return key;
  key = interned(uri.slice(1));
  if (reusedKeys.size < MOST_REUSED_KEYS) reusedKeys.set(uri, key);
  return key;
}

/** A chunk's content is just a number, and its key is the first 64 bits of that number's SHA-256. */
function chunksOf(env: Env, user: number, sequence: number): readonly string[] {
  const { chunksPerFile, distinctChunks } = storeConfig(env);
  return Array.from({ length: chunksPerFile }, (_, part) => {
    const content = Math.floor(distinctChunks * randomAt(env.seed!, CHUNKS + part, user, sequence));
    const digest = CHUNK_HASHES.sha256.digest(Uint8Array.of(content >> 16, content >> 8, content));
    return chunkKey([0, 4].map((at) => digestWord(digest, at).toString(16).padStart(8, '0')).join(''));
  });
}

function payload({ id, user, sequence, method, uri, number, oldest }: NewRequest, env: Env): Operation {
  const key = keyOf(uri);
  if (method === 'GET') return { op: 'get', key };
  const op = storeConfig(env).workload === 'ycsb-f' ? 'update' : 'put';
  const write = { op, key, value: id, client: env.self, number, oldest } as const;
  return storeConfig(env).deduplication ? { ...write, chunks: chunksOf(env, user, sequence) } : write;
}

/** A single `get /cart` reads the key `cart`, and `post /cart` writes it. */
export function storeWorkload(parse: Workload<Operation>['parse']): Workload<Operation> {
  return { parse, targets: () => TARGETS, choose, payload, operation: (request) => request.payload };
}
