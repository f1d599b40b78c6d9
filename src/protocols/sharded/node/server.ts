/** A server of the sharded store. It boots a replica for each of its groups and routes inputs to them. */
import { toObject } from '#base/key-table.ts';
import type { Env, Input, Millis, NodeId, Step } from '#model/protocol.ts';
import { isLeader, statusOf } from './group-log.ts';
import { isAdmin, isClientCommand } from './commands.ts';
import { latestConfig } from './controller.ts';
import { lacks } from './corrections.ts';
import { CONTROLLER, groupsOf, nextOf, shardOf } from './layout.ts';
import { answer, afterApplying, decide, onPoll } from './leader.ts';
import { keysIn, refusalOf } from './machine.ts';
import { bootReplica, propose, proposeOnce, stepReplica } from './replica.ts';
import { ruleOn } from './rules.ts';
import { ServerTurn } from './server-turn.ts';
import type { GroupId, GroupMachine, Message, PeerMessage, ServerDurable, ServerState, Vote } from './state.ts';
import { voteOn } from './transactions.ts';
import { MachineDraft } from './machine-draft.ts';

type Result = Step<ServerState, Message, ServerDurable>;

/** Log entries are applied again once each group learns its commit index. */
export function bootServer(env: Env, durable: ServerDurable | null, clock: Millis): Result {
  const disk = durable ?? { kind: 'server', groups: {} };
  const turn = new ServerTurn({ kind: 'server', env, groups: {}, disk }, clock);
  for (const group of groupsOf(env, env.self)) bootReplica(turn, group, disk.groups[group] ?? null);
  return finish(turn);
}

/** Servers handle only single messages and timers. User requests go to clients. */
export function stepServer(state: ServerState, input: Input<Message>): Result {
  const turn = new ServerTurn(state, input.clock);
  if (input.type === 'message') onMessage(turn, input.from, input.message);
  if (input.type === 'timer') {
    const colon = input.timer.indexOf(':');
    const [timer, group] = [input.timer.slice(0, colon), input.timer.slice(colon + 1)];
    // All other timers belong to Raft.
    if (timer === 'poll') onPoll(turn, group);
    else stepReplica(turn, group, { type: 'timer', timer, clock: turn.clock });
  }
  return finish(turn);
}

function onMessage(turn: ServerTurn, from: NodeId, message: Message): void {
  switch (message.type) {
    case 'Raft':
      return stepReplica(turn, message.group, { type: 'message', from, message: message.message, clock: turn.clock });
    case 'ClientRequest':
      return onClientRequest(turn, message);
    case 'Query':
      return onQuery(turn, from, message);
    case 'Configuration':
      return onConfiguration(turn, from, message);
    case 'ClientReply':
      return;
    default:
      onPeer(turn, message);
  }
}

/**
 * Events can trigger proposals, which can trigger more events. Messages to this server itself are handled immediately.
 */
function finish(turn: ServerTurn): Result {
  for (;;) {
    const done = turn.events.shift();
    const said = done === undefined ? turn.toSelf.shift() : undefined;
    if (done !== undefined) afterApplying(turn, done.group, done.event);
    else if (said !== undefined) onMessage(turn, turn.self, said);
    else return turn.end();
  }
}

type Of<T extends Message['type']> = Extract<Message, { readonly type: T }>;

/**
 * The leader proposes a client's command if its group owns the key. Ownership is checked again when the entry is
 * applied.
 */
function onClientRequest(turn: ServerTurn, { group, client, seq, config, command }: Of<'ClientRequest'>): void {
  const replica = turn.replica(group);
  if (replica === null || !isLeader(replica)) {
    const leader = replica === null ? null : statusOf(replica).leader;
    turn.note('redirected-client', { group, client, leader });
    return turn.send(client, { type: 'ClientReply', group, seq, status: 'redirect', leader });
  }
  const { machine } = replica;
  if (machine.kind === 'controller')
    return isAdmin(command) ? propose(turn, group, { kind: 'admin', client, seq, command }) : undefined;
  if (!isClientCommand(command)) return;
  const shard = shardOf(machine.config, keysIn(command)[0]!);
  const objection = refusalOf(machine, shard);
  if (objection?.status === 'wrongGroup')
    turn.note('wrong-group', { group, client, seq, config: machine.config.num, asked: config });
  if (objection !== null) return answer(turn, group, { client, seq, reply: objection });
  const done = machine.shards[shard]?.sessions[client];
  if (done?.seq === seq && ruleOn(turn.state.env, 'session-table')) {
    turn.note('answered-again', { group, client, seq, shard });
    return answer(turn, group, { client, seq, reply: done.answer });
  }
  propose(turn, group, { kind: 'client', client, seq, command });
}

/** Any controller server replies from its applied state, because committed configurations never change. */
function onQuery(turn: ServerTurn, from: NodeId, { from: group, after, want }: Of<'Query'>): void {
  const machine = turn.replica(CONTROLLER)?.machine;
  if (machine?.kind !== 'controller') return;
  const latest = latestConfig(machine);
  const known = want === 'latest' && group !== null && latest.num <= after;
  const config = want === 'next' ? (machine.configs[after + 1] ?? null) : known ? null : latest;
  turn.send(from, { type: 'Configuration', to: group, after, config });
}

/** A server that has had nothing new this many times may be cut off from the rest, so the next poll asks another one. */
const EMPTY_REPLIES = 8;

function countEmptyReply(turn: ServerTurn, group: GroupId, from: NodeId): void {
  const { node, misses } = turn.contactIn(group, CONTROLLER);
  if (from !== node) return;
  const next = misses < EMPTY_REPLIES ? node : nextOf(turn.state.env, CONTROLLER, node);
  turn.setContact(group, CONTROLLER, { node: next, heard: true, misses: next === node ? misses + 1 : 0, via: null });
}

/** A group's leader appends a received configuration to its log. */
function onConfiguration(turn: ServerTurn, from: NodeId, { to, config }: Of<'Configuration'>): void {
  const machine = to === null ? undefined : turn.led(to)?.machine;
  if (to === null || machine === undefined) return;
  if (config !== null || lacks(turn.state.env, 'stale-configurations-refreshed'))
    turn.setContact(to, CONTROLLER, { node: from, heard: true, misses: 0, via: null });
  else countEmptyReply(turn, to, from);
  if (config !== null && config.num > machine.config.num) proposeOnce(turn, to, { kind: 'config', config });
}

/** Handles a message from another group's leader. A follower forwards it, at most once. */
function onPeer(turn: ServerTurn, message: PeerMessage): void {
  const { group, from, leader, hops, type, via = null, relayTo } = message;
  if (relayTo !== undefined) return passOn(turn, relayTo, message);
  const replica = turn.replica(group);
  if (replica?.machine.kind !== 'group') return;
  const { machine } = replica;
  if (!isLeader(replica)) {
    const to = statusOf(replica).leader;
    if (to === null || to === turn.self || hops > 0) return;
    return passOn(turn, to, message);
  }
  const misses = hops === 0 ? 0 : turn.contactIn(group, from).misses;
  turn.setContact(group, from, { node: leader, heard: true, misses, via: hops === 0 ? null : via });
  PEERS[type](turn, machine, message as never);
}

function passOn(turn: ServerTurn, to: NodeId, { relayTo: _, ...message }: PeerMessage): void {
  turn.note('passed-on', { group: message.group, to, what: message.type });
  turn.send(to, { ...message, hops: message.hops + 1 });
}

/** How a group's leader handles messages from other groups. */
const PEERS: {
  readonly [T in PeerMessage['type']]: (turn: ServerTurn, machine: GroupMachine, message: Of<T>) => void;
} = {
  /** Sends the shard as it was when the configuration was applied. It has not been written since. */
  Pull(turn, { group, config: own, shards }, { shard, config, from: to, leader }) {
    const here = shards[shard];
    if (own.num < config) return turn.note('pull-too-early', { group, shard, config, to, own: own.num });
    const due = here?.since === config || !ruleOn(turn.state.env, 'configs-in-order');
    if (here?.state !== 'leaving' || here.other !== to || !due) return;
    const { sessions } = here;
    const data = toObject(here.data);
    turn.note('gives', { group, shard, config, to, keys: Object.keys(data).length });
    turn.say(group, to, { type: 'Shard', shard, config, data, sessions }, leader);
    if (!ruleOn(turn.state.env, 'delete-after-ack')) proposeOnce(turn, group, { kind: 'delete', shard, config });
  },

  Shard(turn, { group, shards }, { shard, config, data, sessions }) {
    if (shards[shard]?.state === 'pulling' && shards[shard].since === config)
      proposeOnce(turn, group, { kind: 'install', shard, config, data, sessions });
  },

  Delete(turn, { group, config: own, shards }, { shard, config, from, leader }) {
    const here = shards[shard];
    if (own.num < config) return;
    if (here?.state === 'leaving' && here.since === config) proposeOnce(turn, group, { kind: 'delete', shard, config });
    else turn.say(group, from, { type: 'Deleted', shard, config }, leader);
  },

  Deleted(turn, { group, shards }, { shard, config }) {
    const here = shards[shard];
    if (here?.state === 'serving' && here.other !== null && here.since === config)
      proposeOnce(turn, group, { kind: 'settle', shard, config });
  },

  /** The vote is sent when the entry is applied. With the rule off, it is sent first. */
  Prepare(turn, machine, { tid, client, seq, from, ops }) {
    const { group } = machine;
    const vote = (yes: boolean, why: Vote['why'], reads: Vote['reads']) =>
      turn.say(group, from, { type: 'Vote', tid, yes, why, reads });
    if (machine.prepared[tid] !== undefined) return vote(true, null, machine.prepared[tid].reads);
    if (!ruleOn(turn.state.env, 'prepare-logged-before-vote')) {
      const { yes, why, reads } = voteOn(new MachineDraft(turn.state.env, machine, 0), { tid, client, seq, ops });
      vote(yes, why, reads);
    }
    propose(turn, group, { kind: 'prepare', tid, client, seq, coordinator: from, ops });
  },

  Vote(turn, { group, coordinating }, { tid, from, yes, why, reads }) {
    const known = coordinating[tid];
    if (known === undefined) return yes ? presume(turn, group, tid, from) : undefined;
    if (known.phase === 'committed') return turn.say(group, from, { type: 'Decide', tid, outcome: 'commit' });
    const before = turn.led(group)!.leading.votes;
    const votes = { ...before[tid], [from]: { yes, why, reads } };
    turn.remember(group, { votes: { ...before, [tid]: votes } });
    const missing = Object.keys(known.shares).filter((other) => votes[other] === undefined);
    turn.note('counted', { group, tid, of: from, yes, missing });
    if (!yes) decide(turn, group, { tid, outcome: 'abort' }, why);
    else if (missing.length === 0) decide(turn, group, { tid, outcome: 'commit' });
  },

  /**
   * A commit always goes through the log, because a leader that has not applied every entry may not know that the
   * transaction is prepared.
   */
  Decide(turn, { group, prepared }, { tid, from, outcome }) {
    if (prepared[tid] !== undefined || outcome === 'commit')
      propose(turn, group, { kind: 'outcome', tid, coordinator: from, outcome });
  },

  Ack(turn, { group, coordinating }, { tid, from }) {
    const known = coordinating[tid];
    if (known?.phase !== 'committed') return;
    const before = turn.led(group)!.leading.acks;
    const acks = [...new Set([...(before[tid] ?? []), from])];
    turn.remember(group, { acks: { ...before, [tid]: acks } });
    if (Object.keys(known.shares).every((other) => acks.includes(other)))
      proposeOnce(turn, group, { kind: 'end', tid });
  },
};

/**
 * An unknown transaction is presumed aborted. But a deposed or lagging leader may not know what its group has begun, so
 * the inquiry goes through the log.
 */
function presume(turn: ServerTurn, group: GroupId, tid: string, from: GroupId): void {
  if (ruleOn(turn.state.env, 'presume-through-log')) return propose(turn, group, { kind: 'inquire', tid, from });
  turn.note('presumed', { group, tid, to: from });
  turn.say(group, from, { type: 'Decide', tid, outcome: 'abort' });
}
