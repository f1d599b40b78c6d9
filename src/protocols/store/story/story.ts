/** How the store's runs are told in rounds: a few requests through all layers, failovers, and the operator's commands. */
import type { AccessesOf } from '#model/story/accesses.ts';
import { inEachLanguage, type Localized } from '#model/language.ts';
import { defineRoundTable, type Line, type Reply, type Scene, type RoundTable } from '#model/story/story.ts';
import { everyTime, titled } from '#protocols/shared/kit/story/notes.ts';
import { followed, ifFollowed, type Followed } from '#protocols/shared/load/story/followed.ts';
import { generatorLines, workLines, type LoadNotes } from '#protocols/shared/load/story/lines.ts';
import { loadStoryStrings } from '#protocols/shared/load/strings/en-story.ts';
import type { ProxyNoteParams } from '#protocols/shared/proxy/node/notes.ts';
import { proxyLines } from '#protocols/shared/proxy/story/lines.ts';
import { proxyStoryStrings } from '#protocols/shared/proxy/strings/en-story.ts';
import { isChunkKey } from '#protocols/store/node/layout.ts';
import type { StoreNotes } from '#protocols/store/node/notes.ts';
import { storeConfig } from '#protocols/store/node/settings.ts';
import { replicaIn, type State } from '#protocols/store/node/state.ts';
import { shardName, topologyOf } from '#protocols/store/node/topology.ts';
import type { Item, Operation, Message } from '#protocols/store/node/wire.ts';
import { storeStoryStrings, type StoreStoryStrings } from '#protocols/store/strings/en-story.ts';

type Notes = LoadNotes & ProxyNoteParams & StoreNotes;
type StoreScene = Scene<Notes>;
type Lines = RoundTable<Notes>['lines'];

const replicaOf = (state: unknown) => replicaIn(state as State | null);

/** The followed requests to which a leader responds with this status in this event. */
function answeredIn(scene: StoreScene, status: 'ok' | 'granted'): readonly Followed[] {
  return scene.moment.effects.flatMap((effect) => {
    const message = effect.type === 'send' ? (effect.message as Message) : null;
    if (message?.type !== 'Replies') return [];
    const served = message.replies.filter(({ outcome }) => outcome.status === status);
    return served.flatMap(({ id }) => followed(id, scene) ?? []);
  });
}

function requestLines(strings: StoreStoryStrings): Lines {
  const { names } = strings;
  const step = (name: string, say: (node: string) => string): Line<unknown, StoreScene> => ({
    name,
    weight: 'step',
    same: everyTime,
    say: (_, { node }) => say(node),
  });
  return {
    'routes-call': ifFollowed((request, { key, shard, to }) =>
      isChunkKey(key) ? null : step(names.route, (node) => strings.routes(node, request, key, shard, to)),
    ),
    'resends-call': ifFollowed((request) => ({
      name: names.resend,
      weight: 'step',
      say: ({ to }, { node }) => strings.resends(node, request, to),
    })),
    'redirects-call': ifFollowed((request) => ({
      name: names.redirect,
      weight: 'step',
      say: ({ leader }, { node }) => strings.redirects(node, request, leader),
    })),
    'answers-batch'(_, scene) {
      const [requests, granted] = [answeredIn(scene, 'ok'), answeredIn(scene, 'granted')];
      if (requests.length === 0)
        return granted.length === 0 ? null : step(names.lock, (node) => strings.grants(node, granted));
      const isAsync = storeConfig(replicaOf(scene.state)!.env).replication === 'primary-async';
      return { ...step(names.commit, (node) => strings.answers(node, requests, isAsync)), weight: 'result' };
    },
    'reads-own-copy': ifFollowed((request) => step(names.read, (node) => strings.readsOwnCopy(node, request))),
    'reads-after-round': ifFollowed((request) => step(names.read, (node) => strings.readsAfterRound(node, request))),
    'reads-by-lease': ifFollowed((request) => step(names.read, (node) => strings.readsByLease(node, request))),
    'cache-hit': ifFollowed((request) => step(names.cache, () => strings.cacheHit(request))),
    'cache-miss': ifFollowed((request) => step(names.cache, () => strings.cacheMiss(request))),
    'write-fenced': ifFollowed((request) => step(names.fenced, (node) => strings.fenced(node, request))),
  };
}

function monitorLines(strings: StoreStoryStrings): Lines {
  const { names } = strings;
  const [monitor, move] = [titled(names.monitor), titled(names.move)];
  const [backup, command] = [titled(names.backup), titled(names.command)];
  return {
    'suspects-node': { ...monitor, say: ({ node, silence }) => strings.suspects(node, silence) },
    'hears-node-again': { ...monitor, say: ({ node }) => strings.hearsAgain(node) },
    'begins-move': { ...move, say: ({ before, after }) => strings.beginsMove(before, after) },
    'ends-move': { ...move, say: ({ after }) => strings.endsMove(after) },
    'ends-backup': { ...backup, say: ({ count }) => strings.endsBackup(count) },
    'begins-restore': { ...backup, say: ({ count, time }) => strings.beginsRestore(count, time) },
    'ends-restore': { ...backup, say: ({ time }) => strings.endsRestore(time) },
    'restarts-backup': backup,
    'no-usable-backup': backup,
    'deletes-keys': { ...command, say: ({ pattern }) => strings.deletesKeys(pattern) },
    'disk-latency-set': command,
    'command-without-effect': command,
    'queues-command': command,
    'monitor-busy': command,
    'too-few-spares': command,
    'monitor-rejects-command': command,
  };
}

/** Tells that a copy has begun to serve as the leader. The first elections, before the load begins, are start-up. */
function failoverLine(strings: StoreStoryStrings, { state, was, world, node }: StoreScene) {
  const replica = replicaOf(state);
  if (replica?.tenure == null || replica.tenure === replicaOf(was.nodes[node]!.state)?.tenure) return null;
  const { env, shard } = replica;
  const copies = topologyOf(env.config).shards[shard]!.map((copy) => world.nodes[copy]!);
  const isUndisturbed = copies.every(({ status, boots }) => status === 'up' && boots === 1);
  if (isUndisturbed && world.now <= Number(env.config['startAfter'])) return null;
  const say = () => strings.leads(node, shardName(shard));
  return { name: strings.names.leader, weight: 'result', same: everyTime, say } as const;
}

/** A followed request that succeeds says what it found. Failures are narrated by the note `load-ends`. */
function successLine(strings: StoreStoryStrings, { op, outcome, result }: Reply, scene: StoreScene) {
  const request = outcome === 'ok' ? followed(op, scene) : null;
  if (request === null) return null;
  const writer = (result as Item | null)?.value.split('.')[0] ?? null;
  const say = () => (request.method === 'GET' ? strings.reads(request, writer) : strings.written(request));
  return { name: strings.names.response, weight: 'result', same: () => op, say } as const;
}

/** Every write stores the id of its request. */
const accesses: AccessesOf = (command, result, id) => {
  const { op, key } = command as Operation;
  if (op !== 'get') return [{ kind: 'write', key, value: id }];
  return result === undefined ? [] : [{ kind: 'read', key, values: [(result as Item | null)?.value ?? null] }];
};

/** Each kind of log has its own notes, and any of them may be the one with which a leader becomes ready. */
export function storeRoundTable(logNotes: readonly string[]): Localized<RoundTable> {
  return inEachLanguage((language) => {
    const strings = storeStoryStrings[language];
    const failover = (_: unknown, scene: StoreScene) => failoverLine(strings, scene);
    return defineRoundTable<Notes, unknown, unknown, unknown>({
      concluder: async () => (await import('./conclusion.ts')).storeConcluder(language),
      lines: {
        ...Object.fromEntries(logNotes.map((note) => [note, failover])),
        ...generatorLines(loadStoryStrings[language]),
        ...workLines(loadStoryStrings[language]),
        ...proxyLines(proxyStoryStrings[language]),
        ...requestLines(strings),
        ...monitorLines(strings),
      },
      accesses,
      reply: (reply, scene) => successLine(strings, reply, scene),
      ignores: () => true,
      role(state) {
        const replica = replicaOf(state);
        return replica?.tenure == null ? null : strings.leaderOf(shardName(replica.shard));
      },
    });
  });
}
