/**
 * The monitor pings every other node and keeps what it concludes. With primary-backup replication it is also each
 * group's failover monitor, which promotes the most advanced replica when the primary falls silent.
 */
import { withField } from '#base/copies.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeCode } from '#protocols/kit/node/code.ts';
import type { GroupInput, Ready } from '#protocols/kit/node/group.ts';
import { timerName } from '#protocols/kit/node/timer-name.ts';
import { logEnv, logOf, type LogDisk } from './logs.ts';
import { MonitorTurn, type MonitorDisk, type MonitorState } from './monitor-state.ts';
import { hasPrimaries, storeConfig } from './settings.ts';
import { BALANCER, shardName, shardOfNode, topologyOf } from './topology.ts';
import type { Message } from './wire.ts';

export const monitorCode: NodeCode<MonitorState, Message, MonitorDisk> = {
  boot(env, found, clock) {
    const groups = hasPrimaries(storeConfig(env)) ? topologyOf(env.config).shards : [];
    const disk = found ?? { kind: 'server', logs: groups.map(() => null) };
    const others = env.servers.filter((node) => node !== env.self);
    const beliefs = Object.fromEntries(others.map((node) => [node, { isUp: true, heard: clock, epoch: null }]));
    const turn = new MonitorTurn({ kind: 'server', role: 'monitor', env, beliefs, logs: disk.logs, disk }, clock);
    disk.logs.forEach((log, shard) => adopt(turn, shard, logOf(env).boot(logEnv(env, shard), log, clock)));
    turn.setTimer('ping', storeConfig(env).pingInterval);
    return turn.end();
  },
  step(state, input) {
    const turn = new MonitorTurn(state, input.clock);
    if (input.type === 'message') onMessage(turn, input.from, input.message);
    else if (input.type === 'timer') onTimer(turn, input.timer);
    return turn.end();
  },
};

function onMessage(turn: MonitorTurn, from: NodeId, message: Message): void {
  const { clock } = turn;
  if (message.type === 'Pong') hear(turn, from, message.epoch);
  else if (message.type === 'HealthReport') hear(turn, from, null);
  else if (message.type === 'Log')
    stepLog(turn, shardOfNode(from)!, { type: 'message', from, message: message.message, clock });
}

/** A group's timer has its shard in the name, as in `election:s2`. */
function onTimer(turn: MonitorTurn, name: string): void {
  const [timer = '', shard] = name.split(':');
  if (shard === undefined) ping(turn);
  else stepLog(turn, Number(shard.slice(1)) - 1, { type: 'timer', timer, clock: turn.clock });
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
    turn.send(node, node === BALANCER ? { type: 'HealthCheck', serial: 0 } : { type: 'Ping' });
  }
  turn.setTimer('ping', pingInterval);
}

function stepLog(turn: MonitorTurn, shard: number, input: GroupInput<unknown>): void {
  adopt(turn, shard, logOf(turn.state.env).step(turn.state.logs[shard], input));
}

function adopt(turn: MonitorTurn, shard: number, { group, effects }: Ready<unknown, unknown, LogDisk, never>): void {
  const { state } = turn;
  state.logs = state.logs.with(shard, group);
  for (const effect of effects) {
    if (effect.type === 'send') turn.send(effect.to, { type: 'Log', message: effect.message });
    else if ('durable' in effect) turn.save({ logs: state.disk.logs.with(shard, effect.durable) });
    else if ('timer' in effect) turn.add({ ...effect, timer: timerName(effect.timer, shardName(shard)) });
    else turn.add(effect);
  }
}
