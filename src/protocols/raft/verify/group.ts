/** The checker that a protocol imports when it uses Raft as its log. */
import type { Plain } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';
import { propertiesNamed, notesOfGroup, type GroupChecker } from '#protocols/shared/kit/verify/group.ts';
import type { RaftDisk, RaftMessage, RaftState } from '#protocols/raft/node/group.ts';
import { entryAt, lastIndex, lastTerm } from '#protocols/raft/node/log.ts';
import { GROUP_NOTES } from '#protocols/raft/node/notes.ts';
import { RAFT_TIMERS, type Claims, type ServerState } from '#protocols/raft/node/state.ts';
import { raftDiskModel } from './disk-model.ts';
import { RAFT_PROPERTIES } from './properties.ts';
import { NOTHING, observeClaims, type RaftObserved } from './observer.ts';

export type { RaftObserved };

const checker: GroupChecker<ServerState, RaftMessage, RaftDisk, RaftObserved> = {
  notes: notesOfGroup(GROUP_NOTES),
  timers: RAFT_TIMERS,
  diskModel: raftDiskModel,
  epochOf: ({ currentTerm }) => currentTerm,
  initial: () => NOTHING,
  observe: observeClaims,
  properties: propertiesNamed(RAFT_PROPERTIES, [
    'ElectionSafety',
    'LogMatching',
    'LeaderCompleteness',
    'StateMachineSafety',
  ]),
};

export const raftGroupChecker: GroupChecker<RaftState, RaftMessage, RaftDisk, RaftObserved> = checker;

/**
 * Returns the entries after `after` that a member has applied and not yet compacted. `command` is null for Raft's
 * internal entries.
 */
export function appliedEntries(
  member: RaftState,
  after: number,
): readonly { readonly index: number; readonly command: Plain | null }[] {
  const { log, lastApplied } = member as ServerState;
  const entries = [];
  for (let index = after + 1; index <= lastApplied; index += 1) {
    const entry = entryAt(log, index);
    if (entry !== null) entries.push({ index, command: entry.kind === 'command' ? entry.command : null });
  }
  return entries;
}

/** The entries up to `committed` in the most up-to-date of these logs, which a new leader would apply (§5.4.1). */
export function storedEntries(disks: readonly RaftDisk[], committed: number): ReturnType<typeof appliedEntries> {
  const logs = disks.map(({ log }) => log);
  const [log] = logs.toSorted((a, b) => lastTerm(b) - lastTerm(a) || lastIndex(b) - lastIndex(a));
  return log === undefined ? [] : appliedEntries({ log, lastApplied: committed } as RaftState, 0);
}

/** The commands after index `after` that any of these logs or messages holds. */
export function commandsAfter(
  after: number,
  holders: readonly (RaftState | RaftDisk)[],
  messages: readonly RaftMessage[],
): readonly Plain[] {
  return [
    ...holders.flatMap(({ log }) => log.entries),
    ...messages.flatMap((message) => (message.type === 'AppendEntries' ? message.entries : [])),
  ].flatMap((entry) => (entry.index > after && entry.kind === 'command' ? [entry.command] : []));
}

/** For `appliedEntries`: a member that has crashed within this step may have acted on the entries that it committed in it. */
export function memberAtCrash(moment: Moment<RaftState, RaftMessage, RaftDisk>): RaftState | undefined {
  const log = moment.world.nodes[moment.node!]?.durable?.log;
  const lastApplied = [...claims<Claims['commits']>(moment, 'commits')].at(-1)?.index;
  return log === undefined || lastApplied === undefined ? undefined : ({ log, lastApplied } as RaftState);
}
