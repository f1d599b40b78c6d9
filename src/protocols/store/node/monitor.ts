/**
 * The monitor pings every other node and keeps what it concludes. With primary-backup replication it is also each
 * group's failover monitor, which promotes the most advanced replica when the primary falls silent.
 */
import { withField } from '#base/copies.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import { errorSentence } from '#model/sentence.ts';
import type { PrimaryMember } from '#protocols/primary-backup/node/group.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import type { GroupInput, Ready } from '#protocols/shared/kit/node/group.ts';
import { timerName } from '#protocols/shared/kit/node/timer-name.ts';
import { initialLayout } from './layout.ts';
import { logEnv, logOf, primaryLog, type LogDisk } from './logs.ts';
import { MonitorTurn, type MonitorCommand, type MonitorDisk, type MonitorState } from './monitor-state.ts';
import { hasPrimaries, storeConfig } from './settings.ts';
import { beginTask, enqueueTask, onTransferReply } from './tasks.ts';
import { BALANCER, CACHE, shardName, shardOfNode, topologyOf } from './topology.ts';
import { sendTransfer } from './transfers.ts';
import { TASKS_PER_START, type Message, type Reply } from './wire.ts';

/** The share of a slot's load that is remembered from one ping to the next. */
const LOAD_MEMORY = 0.9;

/** Throws a TextError if the text is not a command for this monitor. */
type Parser = (text: string, env: Env) => MonitorCommand;

export function monitorCode(parse: Parser): NodeCode<MonitorState, Message, MonitorDisk> {
  return {
    boot: bootMonitor,
    step(state, input) {
      const turn = new MonitorTurn(state, input.clock);
      if (input.type === 'message') onMessage(turn, input.from, input.message);
      else if (input.type === 'timer') onTimer(turn, input.timer);
      else if (input.type === 'request') onCommand(turn, input.command, parse);
      return turn.end();
    },
  };
}

function bootMonitor(env: Env, found: MonitorDisk | null, clock: Millis) {
  const { backup, backupInterval, archiveInterval, pingInterval } = storeConfig(env);
  const disk = found ?? emptyDisk(env);
  const others = env.servers.filter((node) => node !== env.self);
  const beliefs = Object.fromEntries(others.map((node) => [node, { isUp: true, heard: clock, epoch: null }]));
  const firstTask = (env.restartId ?? 0) * TASKS_PER_START;
  const memory = { beliefs, logs: disk.logs, transfers: [], replies: [], cut: 0, base: null, loads: [] };
  const turn = new MonitorTurn({ kind: 'server', role: 'monitor', env, disk, firstTask, ...memory }, clock);
  disk.logs.forEach((log, shard) => adopt(turn, shard, logOf(env).boot(logEnv(env, shard), log, clock)));
  beginTask(turn);
  turn.setTimer('ping', pingInterval);
  if (backup !== 'none') turn.setTimer('backup', backupInterval);
  if (backup === 'continuous') turn.setTimer('archive', archiveInterval);
  return turn.end();
}

function emptyDisk(env: Env): MonitorDisk {
  const config = storeConfig(env);
  return {
    kind: 'server',
    logs: hasPrimaries(config) ? topologyOf(env.config).shards.map(() => null) : [],
    layout: initialLayout(env.config),
    move: null,
    queue: [],
    tasks: 0,
    isResetting: false,
    backups: config.backup === 'continuous' ? [{ version: 0, entries: [] }] : [],
    archive: { through: 0, segments: [] },
    gaps: [],
    flush: null,
  };
}

function onCommand(turn: MonitorTurn, text: string, parse: Parser): void {
  let command: MonitorCommand;
  try {
    command = parse(text, turn.state.env);
  } catch (error) {
    return turn.ignoreCommand('monitor-rejects-command', { text, why: errorSentence(error) });
  }
  if (!enqueueTask(turn, command)) turn.ignoreCommand('monitor-busy', { count: turn.state.disk.queue.length });
  else if (turn.state.disk.queue.length > 1) turn.note('queues-command', { text });
}

/** A turn is skipped while the previous one is still waiting. */
function onSchedule(turn: MonitorTurn, op: 'backup' | 'archive'): void {
  const { env, disk } = turn.state;
  if (!disk.queue.some((task) => task.op === op)) enqueueTask(turn, { op });
  turn.setTimer(op, storeConfig(env)[`${op}Interval`]);
}

function onMessage(turn: MonitorTurn, from: NodeId, message: Message): void {
  const { state, clock } = turn;
  if (message.type === 'Pong') {
    hear(turn, from, message.epoch);
    state.loads = message.loads?.map((load, slot) => load + (state.loads[slot] ?? 0)) ?? state.loads;
  } else if (message.type === 'HealthReport') hear(turn, from, null);
  else if (message.type === 'Replies') for (const reply of message.replies) onReply(turn, shardOfNode(from)!, reply);
  else if (message.type === 'Log')
    stepLog(turn, shardOfNode(from)!, { type: 'message', from, message: message.message, clock });
}

/** A confirmation from a replaced primary does not count, so the call is sent again. */
function onReply(turn: MonitorTurn, shard: number, reply: Reply): void {
  const { id, outcome } = reply;
  const log = turn.state.logs[shard] as PrimaryMember;
  if (outcome.status === 'done' && outcome.epoch !== undefined && outcome.epoch < log.epoch)
    return turn.note('ignores-old-primary', { id, shard: shardName(shard) });
  if (outcome.status === 'done' && outcome.position !== undefined) {
    const pinned = primaryLog.pin(log, outcome.position, turn.clock);
    if (pinned === null) return turn.note('ignores-old-primary', { id, shard: shardName(shard) });
    adopt(turn, shard, pinned);
  }
  onTransferReply(turn, reply);
}

/** A group's timer has its shard in the name, as in `election:s2`. */
function onTimer(turn: MonitorTurn, name: string): void {
  const [timer = '', shard] = name.split(':');
  if (shard !== undefined) stepLog(turn, Number(shard.slice(1)) - 1, { type: 'timer', timer, clock: turn.clock });
  else if (timer === 'backup' || timer === 'archive') onSchedule(turn, timer);
  else ping(turn);
}

function hear(turn: MonitorTurn, node: NodeId, epoch: number | null): void {
  const { state, clock } = turn;
  if (!state.beliefs[node]!.isUp) turn.note('hears-node-again', { node });
  state.beliefs = withField(state.beliefs, node, { isUp: true, heard: clock, epoch });
}

function ping(turn: MonitorTurn): void {
  const { state, clock } = turn;
  const { pingInterval, failureTimeout } = storeConfig(state.env);
  for (const [node, belief] of Object.entries(state.beliefs)) {
    const silence = clock - belief.heard;
    if (belief.isUp && silence >= failureTimeout) {
      turn.note('suspects-node', { node, silence });
      state.beliefs = withField(state.beliefs, node, { ...belief, isUp: false });
    }
    turn.send(
      node,
      node === BALANCER ? { type: 'HealthCheck', serial: 0 } : { type: 'Ping', layout: state.disk.layout },
    );
  }
  state.loads = state.loads.map((load) => load * LOAD_MEMORY);
  if (state.disk.flush !== null) turn.send(CACHE, state.disk.flush);
  for (const transfer of state.transfers) sendTransfer(turn, transfer);
  turn.setTimer('ping', pingInterval);
}

function stepLog(turn: MonitorTurn, shard: number, input: GroupInput<unknown>): void {
  adopt(turn, shard, logOf(turn.state.env).step(turn.state.logs[shard], input));
}

function adopt(turn: MonitorTurn, shard: number, { group, effects }: Ready<unknown, unknown, LogDisk, unknown>): void {
  const { state } = turn;
  state.logs = state.logs.with(shard, group);
  for (const effect of effects) {
    if (effect.type === 'send') turn.send(effect.to, { type: 'Log', message: effect.message });
    else if ('durable' in effect) turn.save({ logs: state.disk.logs.with(shard, effect.durable) });
    else if ('timer' in effect) turn.add({ ...effect, timer: timerName(effect.timer, shardName(shard)) });
    else turn.add(effect);
  }
}
