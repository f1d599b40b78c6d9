/** How the runs of the ZooKeeper lock are narrated in rounds. */
import type { NodeId } from '#model/protocol.ts';
import { explained, explainedOnce } from '#protocols/shared/kit/story/notes.ts';
import { notesOf } from '#protocols/shared/kit/story/find-notes.ts';
import { step, stepOfOperation, type LockLines, type LockScene } from '#protocols/shared/locks/story/scene.ts';
import { isIdle, sessionEndLines, sessionLoss } from '#protocols/shared/locks/story/session-lines.ts';
import { lockRoundTable } from '#protocols/shared/locks/story/story.ts';
import type { LockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import { ZOOKEEPER_NOTES, type NoteParams } from '#protocols/zookeeper-lock/node/notes.ts';
import { zookeeperStoryStrings } from '#protocols/zookeeper-lock/strings/en-story.ts';
import { zookeeperLock } from '#protocols/zookeeper-lock/zookeeper-lock.ts';

type Strings = (typeof zookeeperStoryStrings)['en'];
type Scene = LockScene<NoteParams>;

const woken = (scene: Scene): readonly NodeId[] => notesOf(scene, 'fires-watch').map(({ client }) => client);

function queueLines({ names }: LockStoryStrings, strings: Strings): LockLines<NoteParams> {
  const [search, revocation] = [stepOfOperation(strings.names.search), step(strings.names.revocation)];
  const election = step(strings.names.election);
  return {
    'node-created': {
      ...step(strings.names.create),
      say: (params, { node }) => strings.creates(node, params),
      why: () => strings.whyNodes,
    },
    'waits-in-line': { ...stepOfOperation(names.waiting), say: (params, { node }) => strings.waits(node, params) },
    'node-deleted': {
      ...step(names.released),
      say: (params, group) => strings.deletes(group.node, params, woken(group)),
    },
    'fires-watch': {
      name: names.woken,
      weight: 'step',
      same: ({ lock, sequence }, { world }) => [lock, sequence, world.now],
      skip: (_, scene) =>
        (scene.also('node-deleted') ?? scene.also('session-closed') ?? scene.also('node-changed')) !== undefined,
      say: (_, { nodes, scenes }) => strings.notifies(nodes, scenes.flatMap(woken)),
    },
    'searches-node': { ...search, say: (_, { node }) => strings.searches(node) },
    'finds-node': { ...search, say: (params, { node }) => strings.finds(node, params) },
    'ignores-old-node': { ...search, say: ({ sequence }, { node }) => strings.ignoresOld(node, sequence) },
    'node-missing': { ...search, say: ({ sequence }, { node }) => strings.misses(node, sequence) },
    'early-event': { ...step(names.woken), say: ({ sequence }, { node }) => strings.earlyEvent(node, sequence) },
    'predecessor-gone': stepOfOperation(names.waiting),
    'forgets-watch': stepOfOperation(names.waiting),
    'asks-to-unlock': revocation,
    'node-changed': { ...revocation, say: (params, { node }) => strings.marks(node, params) },
    consents: revocation,
    'bad-version': { ...revocation, say: (params, { node }) => strings.badVersion(node, params) },
    'leader-node-created': election,
    'watches-for-leader': election,
  };
}

function sessionLines(shared: LockStoryStrings, strings: Strings): LockLines<NoteParams> {
  const { names } = shared;
  return {
    'client-knows-more': ({ refused }) => explainedOnce(refused ? names.refused : names.failover),
    'wrong-password': explained(names.refused),
    'ends-session': { ...step(names.expiry), say: (params, { node }) => strings.endsSession(node, params) },
    'session-closed': {
      ...step(strings.names.closed),
      say: (params, group) => strings.closesSession(group.node, params, woken(group)),
    },
    'takes-over-sessions': {
      ...step(names.failover),
      say: ({ clients, full }, { node }) => (full ? strings.takesOver(node, clients) : strings.endsAllSessions(node)),
    },
    'loses-server': {
      ...step(strings.names.disconnected),
      retry: true,
      skip: isIdle,
      say: ({ server, holds }, { node }) => strings.losesServer(node, server, holds),
    },
    ...sessionEndLines(shared),
  };
}

export const zookeeperLockRoundTable = lockRoundTable<NoteParams>((shared, language) => {
  const strings = zookeeperStoryStrings[language];
  return {
    grantor: 'log',
    notes: ZOOKEEPER_NOTES,
    lines: { ...queueLines(shared, strings), ...sessionLines(shared, strings) },
    causeOfLoss(scene) {
      const lost = scene.also('loses-server');
      return sessionLoss(shared, scene) ?? (lost === undefined ? null : strings.disconnected(scene.node, lost.server));
    },
    callEnds(scene) {
      const found = scene.also('learns-leader');
      return (
        found && { name: strings.names.election, text: strings.learnsLeader(scene.node, found.lock, found.leader) }
      );
    },
    leader: { title: shared.leader, protocol: zookeeperLock },
  };
});
