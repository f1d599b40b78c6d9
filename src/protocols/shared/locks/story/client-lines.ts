/** The lines about a client that takes a lock, works under it and gives it back. */
import { joinSentences } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import type { Line, Reply } from '#model/story/story.ts';
import type { CycleNotes } from '#protocols/shared/locks/node/notes.ts';
import type { LockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import { clientIn, everyTime, rivalsOf, step, type LockLines, type LockScene } from './scene.ts';

/** Why a client doubts or loses its lock in this event, as a clause. Null if the service has nothing to add. */
export type CauseOfLoss<N = unknown> = (scene: LockScene<N>) => string | null;

/** A change in what a client thinks outweighs the library's notes that led to it. */
const belief = (name: string) => ({ name, weight: 'result', same: everyTime }) as const;

function acquisition<P>(strings: LockStoryStrings, held: CycleNotes['has-lock'], scene: LockScene): Line<P, LockScene> {
  const { lock, mode, token } = held;
  const rivals = rivalsOf(scene, scene.node, lock, mode);
  const text = strings.acquires(scene.node, held, scene.also('reads-resource') !== undefined);
  return {
    ...belief(rivals.length === 0 ? strings.names.acquired : strings.names.twoHolders),
    say: () => (rivals.length === 0 ? text : joinSentences([text, strings.alsoHolds(rivals, lock)])),
    why: () => (token === null ? strings.whyNoToken : strings.whyToken),
  };
}

export function clientLines(strings: LockStoryStrings, causeOf: CauseOfLoss): LockLines {
  const { names } = strings;
  return {
    'asks-for-lock': {
      name: names.request,
      weight: 'step',
      same: ({ lock, mode }, { world }) => [lock, mode, world.now],
      say: ({ lock, mode }, { nodes }) => strings.asks(nodes, lock, mode === 'shared'),
    },
    'has-lock': (held, scene) => acquisition(strings, held, scene),
    'doubts-lock': {
      ...belief(names.doubt),
      skip: (_, scene) => scene.also('lost-lock') !== undefined,
      say: ({ lock }, group) => strings.doubts(group.node, lock, causeOf(group)),
    },
    'sure-of-lock': { ...belief(names.confirmed), say: ({ lock }, { node }) => strings.isSure(node, lock) },
    'lost-lock': { ...belief(names.lost), say: ({ lock }, group) => strings.loses(group.node, lock, causeOf(group)) },
    'ignores-loss': {
      ...belief(names.lost),
      say: ({ lock, doubt }, { node }) => strings.ignoresLoss(node, lock, doubt),
    },
    'holds-back-write': { ...step(names.doubt), say: ({ lock }, { node }) => strings.holdsBack(node, lock) },
    'gives-back-lock': { ...step(names.unlock), say: ({ lock }, { node }) => strings.unlocks(node, lock) },
  };
}

/** The sentence for a successful call whose bare result would mean nothing to a reader, or null for any other. */
export function tellCall(
  strings: LockStoryStrings,
  client: NodeId,
  { op, lock }: { readonly op: string; readonly lock: string },
  { outcome, result }: Pick<Reply, 'outcome' | 'result'>,
): string | null {
  if (outcome !== 'ok' || result === null) return null;
  if (op === 'open') return strings.opens(client, lock);
  if (op === 'new-session') return strings.hasSession(client, resultText(result));
  if (op === 'revoke') return strings.revokes(client, resultText(result), lock);
  return op === 'evict' ? strings.evicts(client, resultText(result), lock) : null;
}

/** The end of an operation on a lock. Returns `undefined` for a service's other calls, such as reading a file. */
export function replyLine(
  strings: LockStoryStrings,
  causeOf: CauseOfLoss,
  { command, outcome, result }: Reply,
  scene: LockScene,
): Line<Reply, LockScene> | undefined {
  const { names } = strings;
  const { node, was } = scene;
  // The next operation in the client's queue can begin in the same event.
  const next = scene.also('asks-for-lock');
  const sequel = next === undefined ? [] : [strings.asks([node], next.lock, next.mode === 'shared')];
  const line = (name: string, text: string) => ({ ...belief(name), say: () => joinSentences([text, ...sequel]) });
  const [held, ended, stopped] = [scene.also('has-lock'), scene.also('ends-cycle'), scene.also('stops-waiting')];
  const [obstacle, unlocked] = [scene.also('cannot-begin'), scene.also('gives-back-lock')];
  if (ended !== undefined)
    return line(names.failed, strings.abandons(node, ended, ended.why === 'lost' ? causeOf(scene) : null));
  if (stopped !== undefined) return line(names.failed, strings.stopsWaiting(node, stopped, causeOf(scene)));
  if (held !== undefined) return acquisition(strings, held, scene);
  if (clientIn(was, node)?.current?.phase === 'writing')
    return line(names.done, strings.succeeds(node, unlocked?.lock ?? null));
  if (obstacle !== undefined && outcome === 'fail') return line(names.failed, strings.cannotBegin(node, obstacle));
  const [op, lock] = command.split(' ');
  const call = tellCall(strings, node, { op: op!, lock: lock! }, { outcome, result });
  if (call !== null) return line(names.done, call);
  if (!command.startsWith('unlock')) return undefined;
  return line(names.unlock, unlocked === undefined ? strings.hasUnlocked(node) : strings.unlocks(node, unlocked.lock));
}
