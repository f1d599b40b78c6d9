/** A server of the sharded store: boots its part in each of its groups, and gives each what is addressed to it. */
import { ruleOn, type Env, type Input, type Millis, type NodeId, type Step } from '#model/protocol.ts';
import { isLeader, statusOf } from './group-log.ts';
import { isAdmin, isClientCommand } from './commands.ts';
import { latestConfig } from './controller.ts';
import { CONTROLLER, groupsOf, shardOf } from './layout.ts';
import { answer, afterApplying, decide, onPoll } from './leader.ts';
import { keysIn, refusalOf } from './machine.ts';
import { bootReplica, propose, proposeOnce, stepReplica } from './replica.ts';
import { ServerTurn } from './server-turn.ts';
import type { GroupId, GroupMachine, Message, PeerMessage, ServerDurable, ServerState, Vote } from './state.ts';
import { voteOn } from './transactions.ts';
import { MachineDraft } from './machine-draft.ts';

type Result = Step<ServerState, Message, ServerDurable>;

/** What stands in the logs is applied again when the groups say how much of it is committed. */
export function bootServer(env: Env, durable: ServerDurable | null, clock: Millis): Result {
  const disk = durable ?? { kind: 'server', groups: {} };
  const turn = new ServerTurn({ kind: 'server', env, groups: {}, disk }, clock);
  for (const group of groupsOf(env, env.self)) bootReplica(turn, group, disk.groups[group] ?? null);
  return finish(turn);
}

/** Every message travels alone, and people speak to clients. */
export function stepServer(state: ServerState, input: Input<Message>): Result {
  const turn = new ServerTurn(state, input.clock);
  if (input.type === 'message') onMessage(turn, input.from, input.message);
  if (input.type === 'timer') {
    const colon = input.timer.indexOf(':');
    const [timer, group] = [input.timer.slice(0, colon), input.timer.slice(colon + 1)];
    // All others are Raft's.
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

/** Effects may lead to proposals, and these to effects; messages to itself are handled at once. */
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

/** A leader proposes what a client wants, if it is its group's to do; that is asked again when the entry is applied. */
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

/** Any server of the controller answers with what it has applied: a configuration that is committed never changes. */
function onQuery(turn: ServerTurn, from: NodeId, { from: group, after, want }: Of<'Query'>): void {
  const machine = turn.replica(CONTROLLER)?.machine;
  if (machine?.kind !== 'controller') return;
  const latest = latestConfig(machine);
  const known = want === 'latest' && group !== null && latest.num <= after;
  const config = want === 'next' ? (machine.configs[after + 1] ?? null) : known ? null : latest;
  turn.send(from, { type: 'Configuration', to: group, after, config });
}

/** The answer, at a group's leader: into the log with it. */
function onConfiguration(turn: ServerTurn, from: NodeId, { to, config }: Of<'Configuration'>): void {
  const machine = to === null ? undefined : turn.led(to)?.machine;
  if (to === null || machine === undefined) return;
  turn.setContact(to, CONTROLLER, from, true);
  if (config !== null && config.num > machine.config.num) proposeOnce(turn, to, { kind: 'config', config });
}

/** From another group's leader. Who does not lead hands it on, once. */
function onPeer(turn: ServerTurn, message: PeerMessage): void {
  const { group, from, leader, hops, type } = message;
  const replica = turn.replica(group);
  if (replica?.machine.kind !== 'group') return;
  const { machine } = replica;
  if (!isLeader(replica)) {
    const to = statusOf(replica).leader;
    if (to === null || to === turn.self || hops > 0) return;
    turn.note('passed-on', { group, to, what: type });
    return turn.send(to, { ...message, hops: hops + 1 });
  }
  turn.setContact(group, from, leader, true);
  PEERS[type](turn, machine, message as never);
}

/** What the leader of a group does with the word of another's. */
const PEERS: {
  readonly [T in PeerMessage['type']]: (turn: ServerTurn, machine: GroupMachine, message: Of<T>) => void;
} = {
  /** The shard as it stood when its configuration came: from then on nothing was written to it. */
  Pull(turn, { group, config: own, shards }, { shard, config, from: to, leader }) {
    const here = shards[shard];
    if (own.num < config) return turn.note('pull-too-early', { group, shard, config, to, own: own.num });
    const due = here?.since === config || !ruleOn(turn.state.env, 'configs-in-order');
    if (here?.state !== 'leaving' || here.other !== to || !due) return;
    const { data, sessions } = here;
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

  /** The vote follows when the entry is applied. The broken way votes first. */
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

  /** A commit is always taken through the log: a leader that has not applied everything may not know that it is prepared. */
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
 * Abort is presumed of what is unknown; but a leader that was replaced without knowing, or has not applied everything
 * yet, may not know what its group has begun: so the question goes through the log.
 */
function presume(turn: ServerTurn, group: GroupId, tid: string, from: GroupId): void {
  if (ruleOn(turn.state.env, 'presume-through-log')) return propose(turn, group, { kind: 'inquire', tid, from });
  turn.note('presumed', { group, tid, to: from });
  turn.say(group, from, { type: 'Decide', tid, outcome: 'abort' });
}
