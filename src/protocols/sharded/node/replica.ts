/**
 * One server's part in one group: a Raft group whose application is this layer's machine. Its messages and timers carry the
 * group's name, and its disk is a part of the server's.
 */
import { withField } from '#base/copies.ts';
import type { Effect, Fact, Plain } from '#model/protocol.ts';
import type { GroupInput, GroupStatus } from '#protocols/kit/node/group.ts';
import { timerName } from '#protocols/kit/node/timer-name.ts';
import type { RaftDisk, RaftMessage } from '#protocols/raft/node/group.ts';
import { groupEnv, log } from './group-log.ts';
import { colourOf } from './layout.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting } from './settings.ts';
import type { GroupId, LogCommand } from './state.ts';

/** Adds a group to a server that starts. */
export function bootReplica(turn: ServerTurn, group: GroupId, durable: RaftDisk | null): void {
  const { group: raft, effects } = log.boot(groupEnv(turn.state.env, group), durable, turn.clock);
  turn.setReplica(group, { raft, machine: log.machine(raft), leading: null });
  forwardEffects(turn, group, effects);
}

/** A step of Raft, and all that follows from it in this layer. A leader draws conclusions from entries of its own term. */
export function stepReplica(turn: ServerTurn, group: GroupId, input: GroupInput<RaftMessage>): void {
  const replica = turn.replica(group);
  if (replica === null) return;
  const { group: raft, effects, applied: entries } = log.step(replica.raft, input);
  forwardEffects(turn, group, effects);
  if (raft === replica.raft) return;
  turn.setReplica(group, { raft, machine: log.machine(raft), leading: replica.leading });
  const status = log.status(raft);
  changeLeading(turn, group, status);
  for (const { epoch, events } of entries)
    if (status.role === 'leader' && epoch === status.epoch)
      turn.events.push(...events.map((event) => ({ group, event })));
}

/** A leader's word for the log; nothing if this server does not lead the group. */
export function propose(turn: ServerTurn, group: GroupId, command: LogCommand): void {
  stepReplica(turn, group, { type: 'propose', clock: turn.clock, command: command as unknown as Plain });
}

/** What moves shards and ends transactions, each once a term, whatever is decided. */
type Step = Extract<LogCommand, { kind: 'config' | 'install' | 'delete' | 'settle' | 'decide' | 'end' }>;

/** The same, unless it was proposed in this term already. */
export function proposeOnce(turn: ServerTurn, group: GroupId, command: Step): void {
  const about =
    'tid' in command ? command.tid : 'shard' in command ? `${command.shard} ${command.config}` : command.config.num;
  const what = `${command.kind} ${about}`;
  const proposed = turn.replica(group)?.leading?.proposed;
  if (proposed?.[what] === true) return;
  turn.remember(group, { proposed: { ...proposed, [what]: true } });
  propose(turn, group, command);
}

function changeLeading(turn: ServerTurn, group: GroupId, { role, epoch: term }: GroupStatus): void {
  const replica = turn.replica(group)!;
  if (role === 'leader' && replica.leading?.term !== term) {
    const leading = { term, contacts: {}, proposed: {}, votes: {}, acks: {}, waits: {} };
    turn.setReplica(group, { ...replica, leading });
    // Soon: what the leader before it left undone is not known to be done.
    turn.setTimer(timerName('poll', group), 1, numberSetting(turn.state.env, 'heartbeat'));
  } else if (role !== 'leader' && replica.leading !== null) {
    turn.setReplica(group, { ...replica, leading: null });
    turn.cancelTimer(timerName('poll', group));
  }
}

/** What Raft does, on this server's own bus, disk and timers. */
function forwardEffects(turn: ServerTurn, group: GroupId, effects: readonly Effect<RaftMessage, RaftDisk>[]): void {
  for (const effect of effects) {
    switch (effect.type) {
      case 'persist':
      case 'write':
        // One disk for all groups: forcing one part forces everything that was written before.
        turn.state.disk = { kind: 'server', groups: withField(turn.state.disk.groups, group, effect.durable) };
        turn[effect.type](turn.state.disk);
        break;
      case 'send':
        turn.send(effect.to, { type: 'Raft', group, message: effect.message });
        break;
      case 'setTimer':
        turn.setTimer(timerName(effect.timer, group), effect.after[0], effect.after[1]);
        break;
      case 'cancelTimer':
        turn.cancelTimer(timerName(effect.timer, group));
        break;
      case 'note':
        turn.note(effect.note as never, { group, ...effect.with } as never);
        break;
      case 'fact':
        forwardFact(turn, group, effect.fact);
        break;
      case 'invoke':
      case 'reply':
      case 'exit':
        break;
    }
  }
}

/** Facts of groups are for properties that know of groups; who leads is for everybody. */
function forwardFact(turn: ServerTurn, group: GroupId, fact: Fact): void {
  if (fact.type === 'leads') turn.fact({ type: 'leads', epoch: colourOf(group) });
  else if (fact.type !== 'claims' || !['votes', 'commits'].includes(fact.claim)) return;
  turn.fact({ type: 'claims', claim: 'raft', with: { group, fact: fact as unknown as Plain } });
}
