/** The line beside a server that names what the History panel cannot show. An ordinary election or write has none. */
import { valueAt } from '#base/key-table.ts';
import { items } from '#base/sequence.ts';
import { differingKey } from '#protocols/shared/client/verify/reference-store.ts';
import type { EmittedNote } from '#protocols/shared/kit/view/stage.ts';
import { txnAt } from '#protocols/zab/node/history.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import { isObserver } from '#protocols/zab/node/settings.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';
import { epochOf, zxidText } from '#protocols/zab/node/zxid.ts';
import type { zabStageStrings } from '#protocols/zab/strings/stage.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import { serversUp, type ZabWorld } from '#protocols/zab/verify/records.ts';

interface Context {
  readonly state: ServerState;
  readonly world: ZabWorld;
  /** What the server did recently. The latest comes first. */
  readonly notes: readonly EmittedNote<NoteParams>[];
  readonly observed: ZabObserved;
  readonly strings: typeof zabStageStrings.en.notes;
}

/** There is room for only one note, so the most important comes first. */
export function noteOf(context: Context): string | undefined {
  return (
    leaderNote(context) ??
    valueNote(context) ??
    diskNote(context) ??
    proposalNote(context) ??
    learnerNote(context) ??
    timeoutNote(context)
  );
}

function leaderNote({ state, notes, observed, strings }: Context): string | undefined {
  const { env, role, phase, currentEpoch, log } = state;
  if (role !== 'LEADING' || phase === 'DISCOVERY') return undefined;
  if ((observed.leaders[currentEpoch] ?? env.self) !== env.self)
    return hasForgotten(notes, currentEpoch) ? strings.forgotEpoch(currentEpoch) : strings.alsoLeads(currentEpoch);
  // Once the leader is established, the History panel marks the lost transactions.
  if (phase === 'BROADCAST') return undefined;
  const logged = new Set(log.txns.map(({ zxid }) => zxid));
  const lost = items(observed.committed).find(
    ({ zxid, epoch }) => epoch < currentEpoch && zxid > log.base && !logged.has(zxid),
  );
  return lost && strings.lacksCommitted(zxidText(lost.zxid));
}

/** A leader proposes an epoch above all that it remembers accepting, so it has forgotten if it once accepted its own. */
function hasForgotten(notes: Context['notes'], epoch: number): boolean {
  return notes.some((one) => one.note === 'epoch-accepted' && one.with.epoch === epoch);
}

/** Shows that a leader proposed its epoch without enough voters, or proposed one request twice. */
function proposalNote({ state: { env, leading, log }, notes, strings }: Context): string | undefined {
  if (leading === null) return undefined;
  const proposal = notes.find((one) => one.note === 'proposes-epoch')?.with;
  const observer = proposal?.connected.find((id) => isObserver(env, id));
  if (observer !== undefined && proposal!.epoch === leading.newEpoch) return strings.countedObserver(observer);
  const repeated = notes.find((one) => one.note === 'duplicate-proposed')?.with.zxid;
  return repeated !== undefined && txnAt(log, repeated) !== null ? strings.repeats(zxidText(repeated)) : undefined;
}

/** Names the timeout after which a server started its current election. */
function timeoutNote({ state, notes, strings }: Context): string | undefined {
  const election = notes.findIndex(({ note }) => note === 'looks-for-leader');
  if (state.role !== 'LOOKING' || election < 0) return undefined;
  const cause = notes.slice(election + 1).find(({ note }) => note !== 'fast-forward');
  if (cause?.note === 'gives-up-leader-silent') return strings.timedOut(cause.with.leader);
  return cause?.note === 'gives-up-no-quorum' ? strings.lostQuorum : undefined;
}

/** Shows a value on which servers disagree, although they have delivered up to the same transaction. */
function valueNote({ state: { phase, lastCommitted, machine }, world, strings }: Context): string | undefined {
  if (phase !== 'BROADCAST') return undefined;
  const [key] = serversUp(world)
    .filter((other) => other.phase === phase && other.lastCommitted === lastCommitted)
    .flatMap((other) => differingKey(machine.store, other.machine.store) ?? []);
  return key === undefined ? undefined : strings.hasValue(key, valueAt(machine.store, key));
}

function diskNote({ state: { snapshot, acceptedEpoch, lastCommitted, disk }, strings }: Context): string | undefined {
  if (snapshot.zxid > disk.snapshot.zxid) return strings.unsavedSnapshot;
  if (acceptedEpoch > disk.acceptedEpoch) return strings.unsavedEpoch(acceptedEpoch);
  return snapshot.through > Math.max(snapshot.zxid, lastCommitted) ? strings.fuzzySnapshot : undefined;
}

function learnerNote({ state, observed, strings }: Context): string | undefined {
  const { following, phase, currentEpoch, log } = state;
  if (following === null) return undefined;
  const { leader, sync, newEpoch } = following;
  const initial = observed.initial[currentEpoch];
  if (sync?.acked === true && initial?.leader === leader) {
    const inherited = log.txns.findLast(({ zxid }) => epochOf(zxid) < currentEpoch && zxid > initial.log.base);
    if (inherited !== undefined && txnAt(initial.log, inherited.zxid) === null)
      return strings.keeps(zxidText(inherited.zxid));
  }
  if (sync?.kind === 'TRUNC') return strings.truncated;
  return phase === 'DISCOVERY' && newEpoch === currentEpoch ? strings.reconnected : undefined;
}
