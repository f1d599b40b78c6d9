/** What a restarted server of two-phase commit keeps, loses and forgets, and what it does next. */
import { canonical } from '#base/fingerprint.ts';
import type { Recovery, Restart } from '#model/story/story.ts';
import type { Durable, Message, LogRecord, ServerDurable, ServerState } from '#protocols/two-phase/node/state.ts';
import { isDecided } from '#protocols/two-phase/node/state.ts';
import { ruleOn } from '#protocols/two-phase/node/rules.ts';
import { booleanSetting, presumedDecision } from '#protocols/two-phase/node/settings.ts';
import type { TwoPhaseStoryStrings } from '#protocols/two-phase/strings/en-story.ts';
import { heldBy } from '#protocols/shared/transactions/node/locks.ts';
import { hasNote } from '#protocols/shared/kit/story/find-notes.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  restart: Restart<ServerState, Message, Durable>,
  strings: RestartStrings,
  story: TwoPhaseStoryStrings,
): Recovery {
  const { state, memory, oldDisk, disk } = restart;
  const log = disk?.log ?? [];
  const stored = new Set(log.map((record) => canonical(record)));
  const missing = (memory ?? oldDisk)?.log.filter((record) => !stored.has(canonical(record))) ?? [];
  const open = log.filter(({ tid }) => tid in state.participating || tid in state.coordinating);
  return {
    kept: [...describeRecords(open.length > 0 ? open : log, strings), hasAccepted(disk) && strings.acceptorState],
    lost: [
      ...describeRecords(missing, strings),
      hasAccepted(memory ?? oldDisk) && !hasAccepted(disk) && strings.acceptorState,
    ],
    forgotten: memory === null ? [] : describeForgotten(memory, log, strings),
    next: describeNext(restart, strings),
    remark: inDoubt(state).length > 0 && !ruleOn(state.env, 'recovery-retakes-locks') && story.takesNoLocks,
  };
}

const hasAccepted = (disk: ServerDurable | null): boolean => Object.keys(disk?.acceptor ?? {}).length > 0;

const inDoubt = ({ participating }: ServerState): readonly string[] =>
  Object.values(participating).flatMap(({ tid, phase }) => (phase === 'prepared' ? [tid] : []));

/** Names each transaction by the furthest step that the records show. */
function describeRecords(records: readonly LogRecord[], strings: RestartStrings): Recovery['kept'] {
  const kinds = [...new Map(records.flatMap(({ tid, kind }) => (kind === 'end' ? [] : [[tid, kind]]))).values()];
  if (kinds.length === 0) return [records.length > 0 && strings.endRecords(records.length)];
  const decisions = kinds.filter((kind) => kind === 'commit' || kind === 'abort');
  const votes = kinds.filter((kind) => kind === 'prepared').length;
  const begun = kinds.filter((kind) => kind === 'collecting').length;
  return [
    decisions.length > 0 && strings.decisions(decisions),
    votes > 0 && strings.yesVotes(votes),
    begun > 0 && strings.undecided(begun),
  ];
}

function describeForgotten(
  memory: ServerState,
  log: readonly LogRecord[],
  strings: RestartStrings,
): Recovery['forgotten'] {
  const coordinated = Object.values(memory.coordinating);
  const unlogged = Object.values({ ...memory.participating, ...memory.coordinating }).filter(
    ({ tid, phase }) => !isDecided(phase) && !log.some((record) => record.tid === tid),
  );
  return [
    unlogged.length > 0 && strings.undecided(unlogged.length),
    coordinated.some(({ acks }) => acks.length > 0) && strings.forgets.acknowledgements,
    coordinated.some(({ phase, votes }) => phase === 'voting' && votes.length > 0) && strings.forgets.votes,
  ];
}

function describeNext(
  { moment, state, memory }: Restart<ServerState, Message, Durable>,
  { next }: RestartStrings,
): string {
  const { env, coordinating, participating, locks } = state;
  const resumed = Object.values(coordinating);
  if (hasNote(moment, 'decides-abort-recovery')) return next.decides('abort');
  if (hasNote(moment, 'recovers-decision')) return next.resends(resumed.filter(({ phase }) => isDecided(phase)).length);
  if (Object.keys(participating).length > 0) {
    const keys = new Set(inDoubt(state).flatMap((tid) => heldBy(locks, tid)));
    const asks = hasNote(moment, 'inquires', 'inquires-acceptor') ? next.asks : next.awaitsOutcome;
    return keys.size === 0 ? asks : next.locksAnd([...keys], asks);
  }
  if (booleanSetting(env, 'paxosCommit')) return resumed.length > 0 ? next.asksAcceptors : next.waits;
  return Object.keys(memory?.coordinating ?? {}).length > 0 ? next.presumes(presumedDecision(env)) : next.waits;
}
