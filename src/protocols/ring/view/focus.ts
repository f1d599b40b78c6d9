/** What the picture and the conclusion are about: the latest request, change of the membership and fault. */
import { valueAt } from '#base/key-table.ts';
import { withoutKey } from '#base/table.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { isAdmin, isRingCommand, type DataCommand } from '#protocols/ring/node/commands.ts';
import { statusOf } from '#protocols/ring/node/membership.ts';
import type { NoteParams } from '#protocols/ring/node/notes.ts';
import {
  changed,
  newestRing,
  type Changed,
  type Disk,
  type RingMoment,
  type RingWorld,
} from '#protocols/ring/verify/records.ts';
import { idsNotIn, idsOf, type Item } from '#protocols/shared/conflicts/node/items.ts';

const DECISIONS = [
  'stamp-too-small',
  'write-done-early',
  'gives-up',
  'read-done',
  'read-done-early',
  'read-failed',
] as const;
/** The notes that turn the picture to their operation. Turning at every message would make it flicker under load. */
const STEPS: ReadonlySet<string> = new Set([...DECISIONS, 'asks-for-copies', 'stands-in', 'write-done']);
const MOST_RECENT = 16;

type DecisionName = (typeof DECISIONS)[number];
type Decision = { [N in DecisionName]: { readonly note: N; readonly with: NoteParams[N] } }[DecisionName];

/** A copy that a server has overwritten or deleted. */
interface FormerCopy {
  readonly key: string;
  readonly item: Item;
  /** The server for which it was kept, if it was a hint. */
  readonly home: NodeId | null;
}

export interface OperationFocus {
  readonly op: OpId;
  readonly command: DataCommand;
  /** What its coordinator decided, where the servers' state does not show it. */
  readonly decision?: Decision & { readonly node: NodeId };
}

export interface Focus {
  /** The read or write that took the latest step, unless the membership has changed since. */
  readonly operation: OperationFocus | null;
  readonly operationAt: Millis;
  /** The latest operations, of which several may be pending. */
  readonly recent: readonly OperationFocus[];
  /** The copy of an operation's key that each server last gave up, since the latest write began. */
  readonly former: { readonly [node: NodeId]: FormerCopy };
  /** The event that completed the latest change. A server that is removed hands nothing over beforehand. */
  readonly change: { readonly node: NodeId; readonly isRemoval: boolean; readonly seq: number } | null;
  /** The server that last went back to an older ring. */
  readonly reverted?: NoteParams['ring-went-back'] & { readonly node: NodeId };
  /** The event of the latest fault, or 0. */
  readonly faultSeq: number;
  /** The latest event that ended a fault, or 0. */
  readonly recoverySeq: number;
}

const START: Focus = {
  operation: null,
  operationAt: 0,
  recent: [],
  former: {},
  change: null,
  faultSeq: 0,
  recoverySeq: 0,
};
const FAULTS: ReadonlySet<Choice['type']> = new Set(['crash', 'pause', 'partition', 'cut']);
const RECOVERIES: ReadonlySet<Choice['type']> = new Set(['restart', 'resume', 'heal', 'mend']);

/** With this cache, a run that is playing looks back only as far as the previous frame. */
const known = new WeakMap<Moment, Focus>();
/** Keeping some earlier results makes stepping back cheap too. */
const CACHE_EVERY = 100;

/** `run` has the moments by their seq. */
export function focusAt({ world }: Moment, run: readonly Moment[]): Focus {
  if (run[world.seq] === undefined) return START;
  let from = world.seq;
  while (run[from - 1] !== undefined && !known.has(run[from]!)) from--;
  let focus = known.get(run[from]!) ?? START;
  for (let seq = from + 1; seq <= world.seq; seq++) {
    focus = advance(focus, run[seq] as RingMoment, run[seq - 1]!.world as RingWorld);
    if (seq === world.seq || seq % CACHE_EVERY === 0) known.set(run[seq]!, focus);
  }
  return focus;
}

function trackFaults(focus: Focus, { choice, refused, world: { seq } }: RingMoment): Focus {
  if (choice === null || refused) return focus;
  if (FAULTS.has(choice.type) || 'disk' in choice || 'cut' in choice) return { ...focus, faultSeq: seq };
  return RECOVERIES.has(choice.type) && focus.faultSeq > 0 ? { ...focus, recoverySeq: seq } : focus;
}

function follow(focus: Focus, operation: OperationFocus): Focus {
  const others = focus.recent.filter(({ op }) => op !== operation.op);
  return { ...focus, operation, recent: [...others, operation].slice(-MOST_RECENT) };
}

function trackEffect(focus: Focus, effect: RingMoment['effects'][number], node: NodeId): Focus {
  if (effect.type === 'invoke') {
    const { op, command } = effect;
    if (!isRingCommand(command) || isAdmin(command)) return focus;
    return follow(command.op === 'get' ? focus : { ...focus, former: {} }, { op, command });
  }
  if (effect.type === 'note' && effect.note === 'ring-went-back')
    return { ...focus, reverted: { ...(effect.with as NoteParams['ring-went-back']), node } };
  if (effect.type !== 'reply' && !(effect.type === 'note' && STEPS.has(effect.note))) return focus;
  const { op } = effect.type === 'reply' ? effect : (effect.with as Decision['with']);
  const operation = focus.recent.find((one) => one.op === op);
  if (operation === undefined) return focus;
  if (effect.type === 'reply' || !DECISIONS.some((name) => name === effect.note)) return follow(focus, operation);
  const decision = { note: effect.note, with: effect.with } as Decision;
  return follow(focus, { ...operation, decision: { ...decision, node } });
}

/** A server's own copy comes before its hints. */
function copiesOn(disk: Disk, key: string): readonly FormerCopy[] {
  return [[null, disk?.store] as const, ...Object.entries(disk?.hints ?? {})].flatMap(([home, slots]) => {
    const item = valueAt(slots, key)?.item;
    return item === undefined ? [] : [{ key, item, home }];
  });
}

function trackCopies(focus: Focus, change: Changed | null, isRunning: boolean): Focus {
  if (change === null || focus.operation === null) return focus;
  const { key } = focus.operation.command;
  const [before, after] = [copiesOn(change.before, key), copiesOn(change.after, key)];
  // A server has not overwritten what it lost in a crash, or what it had deleted before a new copy arrived.
  if (!isRunning || (before.length === 0 && after.length > 0))
    return { ...focus, former: withoutKey(focus.former, change.id) };
  const gone = before.find(({ item, home }) => {
    const now = after.find((copy) => copy.home === home);
    return now === undefined || (home === null && idsNotIn(idsOf(item), idsOf(now.item)).length > 0);
  });
  return gone === undefined ? focus : { ...focus, former: { ...focus.former, [change.id]: gone } };
}

function advance(earlier: Focus, moment: RingMoment, was: RingWorld): Focus {
  const { seq } = moment.world;
  const disk = changed(moment, was);
  let focus = trackFaults(earlier, moment);
  for (const effect of moment.effects) focus = trackEffect(focus, effect, moment.node!);
  if (focus.recent !== earlier.recent) focus = { ...focus, operationAt: moment.world.now };
  focus = trackCopies(
    focus,
    disk,
    [was, moment.world].every(({ nodes }) => nodes[moment.node!]?.status !== 'down'),
  );
  if (disk?.before == null || disk.after === null || disk.before.ring === disk.after.ring) return focus;
  const [before, after] = [newestRing(was)!, newestRing(moment.world)!];
  const node = Object.keys({ ...before, ...after }).find((id) => statusOf(after, id) !== statusOf(before, id));
  if (node === undefined) return focus;
  const [from, to] = [statusOf(before, node), statusOf(after, node)];
  const wasReplica = from === 'normal' || from === 'leaving';
  const isComplete = to === (wasReplica ? 'gone' : 'normal');
  const change = isComplete ? { node, seq, isRemoval: wasReplica && moment.node !== node } : null;
  return { ...focus, operation: null, recent: [], former: {}, change };
}
