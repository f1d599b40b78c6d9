/**
 * Opens the published link of each row of the tables "Compared with …", and checks what the row says about the lab.
 * @module-tag slow
 */
import { tablesAsObjects } from '#base/key-table.ts';
import { expect, test } from 'vitest';
import { replaying } from '#app/share/replaying.ts';
import { playRun, replayRun, savedRun } from '#library/run.ts';
import { plugins } from '#protocols/index.ts';
import { written } from './written.ts';

interface Claim {
  /** Every request in order, with its outcome and any result that is text. */
  readonly requests?: readonly string[];
  /** Parts of the servers' final states. */
  readonly servers?: object;
  /** Parts of the last note that a server left under a name. */
  readonly notes?: { readonly [serverAndName: string]: object };
}

const FIRST_WRITE = 'put x 1: ok';
const BLOCKED_TRANSFER = [FIRST_WRITE, 'put y 1: ok', 'transfer x y 1: unknown'];
const SECOND_JOIN = ['put a 1; put b 2; put c 3; put d 4: ok', 'join g2: ok', 'put a 5: ok'];
const SHARDED_TRANSFER = ['put a 10: ok', 'put b 10: ok', 'transfer a b 4: ok', 'get a: ok 6'];
const LOCK_WAIT = { 'n2 waits-for-locks': { keys: ['x'] } };

const CLAIMS: { readonly [situation: string]: Claim } = {
  // etcd
  'Add or promote a server that is down': { requests: [FIRST_WRITE, 'add n4: fail too-slow', 'put x 3: ok'] },
  'Add or remove a running server while one of three is down': {
    requests: [FIRST_WRITE, 'remove n2: unknown', 'put x 2: unknown'],
    servers: { n1: { config: { voters: ['n1', 'n3'] } } },
  },
  'Add or remove a server just after another has joined or restarted': { requests: ['add n4: ok', 'add n5: ok'] },
  'Remove one of two members just after it crashes': { requests: [FIRST_WRITE, 'remove n2: ok', 'put x 2: ok'] },
  'Read locally from a removed member': { requests: [FIRST_WRITE, 'remove n3: ok', 'put x 2: ok', 'get x local: ok'] },
  'Add a second learner, demote a voter, or add or remove a member twice': {
    requests: [FIRST_WRITE, 'learner n4: ok', 'learner n5: ok'],
  },
  'Write through a learner': { requests: [FIRST_WRITE], servers: { n4: { config: { learners: ['n4'] } } } },
  'Restart a member with an empty disk': {
    requests: [FIRST_WRITE, 'get x local: ok', 'transfer n2: ok', 'get x local: ok 1'],
  },
  'Read locally after a restart without a quorum': { requests: [FIRST_WRITE, 'get x local: ok'] },
  'Transfer leadership to a paused server': {
    requests: ['transfer n2: fail timed-out'],
    servers: { n1: { role: 'leader', currentTerm: 1 } },
  },
  'Cut only the direction from a follower to the leader': {
    servers: { n3: { leaderId: 'n1', machine: { store: { x: '2' } } } },
  },
  'Write while a server that the client tries is down': { requests: ['put x 1: unknown'] },
  'Write at a leader whose syncs take 200 ms': { requests: [FIRST_WRITE], servers: { n1: { currentTerm: 1 } } },

  // ZooKeeper
  'A follower’s disk is stuck': { requests: [FIRST_WRITE], servers: { n1: { role: 'FOLLOWING', currentEpoch: 1 } } },
  'The server with the best vote reaches only a minority': {
    requests: [FIRST_WRITE],
    notes: { 'n3 elected': { leader: 'n3', round: 2 }, 'n3 epoch-established': { epoch: 2 } },
  },
  'A follower misses many writes': { notes: { 'n3 sync-chosen': { learner: 'n1', kind: 'SNAP' } } },
  'A new leader needs a follower that is behind': {
    notes: { 'n1 new-leader-accepted': { epoch: 2, txns: 1 }, 'n3 epoch-established': { epoch: 2 } },
  },
  'Both followers resume after the leader has stepped down': {
    servers: { n3: { role: 'LEADING', currentEpoch: 2 } },
    notes: { 'n3 answers-worse-vote': { to: 'n1' } },
  },

  // PostgreSQL
  'The coordinator stops after telling one participant': {
    servers: { n1: null, n3: { store: { y: '2' } } },
    notes: { 'n2 peer-tells': { to: 'n3', decision: 'commit' } },
  },
  'Read a row of a prepared transaction': { requests: [...BLOCKED_TRANSFER, 'get x: fail aborted'], notes: LOCK_WAIT },
  'Write a row of a prepared transaction': {
    requests: [...BLOCKED_TRANSFER, 'put x 9: fail aborted'],
    notes: LOCK_WAIT,
  },

  // Cassandra
  'Write while too few replicas are known to be up': { requests: ['get y: fail', 'put x 1: unknown', 'get x: ok 1'] },
  'Two quorum reads overlap a write': {
    requests: [FIRST_WRITE, 'get x: ok 1', 'put x 2: ok', 'get x: ok 2', 'get x: ok 1', 'get x: ok 2'],
  },
  'Remove a dead server': {
    requests: [FIRST_WRITE, 'remove n3: ok'],
    servers: { n1: { disk: { store: expect.toSatisfy((store: object) => !('x' in store)) } } },
  },
  'All replicas lose power after a write': { requests: [FIRST_WRITE, 'get x: ok 1'] },

  // MongoDB and Redis Cluster
  'Use a key while its shard is moving': {
    requests: SECOND_JOIN,
    notes: { 'n3 not-now': { client: 'c2' }, 'n3 proposed': { value: 'put a 5 (c2.2)' } },
  },
  'The new owner is down during a move': {
    requests: ['put a 1: ok', 'join g2: ok', 'get a: fail', 'leave g2: ok', 'get a: fail'],
  },
  'Add a group to a store with little data': {
    requests: SECOND_JOIN,
    notes: { 'n2 proposed': { value: 'delete shard 3 (config 1)' } },
  },
  'Read a key of a prepared transaction': {
    requests: SHARDED_TRANSFER,
    notes: { 'n3 not-now': { client: 'c2', why: 'locked' } },
  },
  'A transaction has keys in two groups': {
    requests: SHARDED_TRANSFER,
    notes: { 'n2 proposed': { value: 'outcome c1.2/g2.3 commit' } },
  },
  'All servers of one group are down': { requests: ['put b 1: ok', 'get b: ok 1'], servers: { n3: null } },

  // MariaDB, Galera and PostgreSQL
  'Two servers update one row while they cannot reach each other': {
    notes: {
      'n1 reads': { value: 'coffee' },
      'n2 updates-copy': { value: 'coffee' },
      'n3 updates-copy': { value: 'coffee' },
    },
  },
  'Two servers insert the same key': {
    requests: ['put x tea: ok', 'put x coffee: ok', 'put y milk: ok', 'get y: ok milk'],
    notes: { 'n2 resolves-conflict': { key: 'x', value: 'coffee' } },
  },
  'Two of three servers are down': { requests: ['put x tea: ok'], servers: { n2: null, n3: null } },
  'Two servers sell the last ticket at once': { notes: { 'n1 reads': { key: 'tickets', value: '-1' } } },
};

const rows = written
  .flatMap(({ text }) => text.split(/^## /m).filter((section) => section.startsWith('Compared with ')))
  .flatMap((section) => section.match(/^\|.*/gm)?.slice(2) ?? [])
  .map((line) => /^\| \[(.+?)\]\(\S+?(#\S+)\)/.exec(line)!.slice(1) as [situation: string, link: string]);

async function openLink(link: string): ReturnType<typeof savedRun> {
  if (!link.startsWith('#/')) return savedRun(plugins, link);
  const [, subject, scenario] = link.split('/');
  const plugin = await plugins.find(({ name }) => name === subject)!.load();
  return savedRun(plugins, playRun(plugin, { scenario }).trace);
}

async function observeRun(link: string): Promise<Claim> {
  const saved = await openLink(link);
  const moments = [...replaying(saved.plugin, saved.shared)];
  const notes = moments.flatMap(({ node, effects }) =>
    effects.flatMap((effect) => (effect.type === 'note' ? [[`${node} ${effect.note}`, effect.with]] : [])),
  );
  const { operations, withoutEffect } = replayRun(saved);
  expect(withoutEffect).toEqual([]);
  const states = Object.entries(moments.at(-1)!.world.nodes).map(([id, { state }]) => [id, state]);
  return {
    requests: operations.map(({ command, outcome, result }) =>
      [`${command}:`, outcome, typeof result === 'string' ? result : ''].join(' ').trim(),
    ),
    servers: JSON.parse(JSON.stringify(Object.fromEntries(states), tablesAsObjects)) as object,
    notes: Object.fromEntries(notes),
  };
}

test('every row has exactly one claim', () => {
  expect(rows.map(([situation]) => situation).toSorted()).toEqual(Object.keys(CLAIMS).toSorted());
});

test.each(rows)('the row "%s" describes the run that it opens', async (situation, link) => {
  expect(await observeRun(link)).toMatchObject(CLAIMS[situation]!);
});
