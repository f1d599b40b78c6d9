/**
 * The sharded store's client. It extends the standard client by caching the newest configuration that it has received,
 * which may be out of date. It sends each request to the leader of the first key's group. If that is the wrong group,
 * it fetches a newer configuration and retries.
 */
import type { NodeId, Plain } from '#model/protocol.ts';
import { bootClient, finishOperation, stepClient } from '#protocols/shared/client/node/client.ts';
import type {
  ClientDurable,
  ClientNoteParams,
  ClientTurn,
  RoutedService,
} from '#protocols/shared/client/node/client.ts';
import { keyValueSemantics, type CommandReader } from '#protocols/shared/client/node/service.ts';
import type { NodeCode } from '#protocols/shared/kit/node/code.ts';
import { isTransaction } from '#protocols/shared/transactions/node/operations.ts';
import { transactionSemantics } from '#protocols/shared/transactions/node/service.ts';
import { commandText, isAdmin, isClientCommand } from './commands.ts';
import { lacks } from './corrections.ts';
import { CONTROLLER, membersOf, nextOf, ownerOf } from './layout.ts';
import { keysIn } from './machine.ts';
import type { NoteParams } from './notes.ts';
import { ruleOn } from './rules.ts';
import { numberSetting } from './settings.ts';
import type { ClientReply, ClientState, Config, GroupId, Message } from './state.ts';
import { shardedLoad } from './workload.ts';

type Turn = ClientTurn<ClientState, Message, ClientNoteParams & NoteParams>;

export function shardedClients(reader: CommandReader): NodeCode<ClientState, Message, ClientDurable> {
  const service: RoutedService = {
    ...reader,
    effect: (command, env) => (isTransaction(command) ? transactionSemantics : keyValueSemantics).effect(command, env),
    workload: shardedLoad,
    route: { send, retry, hear },
  };
  return {
    boot(env, disk, clock) {
      const [state, effects] = bootClient<Message>(env, disk, clock);
      return [{ ...state, server: null, map: null, leaders: {}, asked: 0, misses: 0 }, effects];
    },
    step: (state, input) => stepClient<Message, ClientState>(state, input, service),
  };
}

/**
 * Sends the operation to the group that owns its key. If the shard map is missing or has no owner, it requests a new
 * map.
 */
function send(turn: Turn): void {
  const { current, map, env } = turn.state;
  if (current === null) return;
  const group = groupOf(map, current.command);
  if (group === null) return askForMap(turn);
  const to = (current.attempts === 0 ? current.to : null) ?? leaderOf(turn, group);
  const { seq, command } = current;
  const attempt = current.attempts + 1;
  turn.state.current = { ...current, attempts: attempt };
  waitFor(turn, 'answer');
  turn.note('client-sends', { to, seq, attempt, command: commandText(command) });
  turn.send(to, { type: 'ClientRequest', group, client: env.self, seq, config: map?.num ?? -1, command });
}

/** Waits for a response, a map or a short pause, and then retries. */
function waitFor(turn: Turn, what: ClientState['waits']): void {
  const retryAfter = numberSetting(turn.state.env, 'retryAfter');
  turn.state.waits = what;
  if (what === 'pause') turn.setTimer('retry', Math.ceil(retryAfter / 4), Math.ceil(retryAfter / 2));
  else turn.setTimer('retry', retryAfter, retryAfter);
}

function groupOf(map: Config | null, command: Plain): GroupId | null {
  if (isAdmin(command)) return CONTROLLER;
  return map === null || !isClientCommand(command) ? null : ownerOf(map, keysIn(command)[0]!);
}

function leaderOf({ state }: Turn, group: GroupId): NodeId {
  return state.leaders[group] ?? membersOf(state.env, group)[0]!;
}

function setLeader({ state }: Turn, group: GroupId, leader: NodeId): void {
  state.leaders = { ...state.leaders, [group]: leader };
}

/** Asks a different controller server each time. */
function askForMap(turn: Turn): void {
  const { env, asked, map } = turn.state;
  const members = membersOf(env, CONTROLLER);
  const to = members[asked % members.length]!;
  const have = map?.num ?? -1;
  turn.state.asked = asked + 1;
  turn.state.misses = 0;
  waitFor(turn, 'map');
  turn.note('asks-for-map', { to, have });
  turn.send(to, { type: 'Query', from: null, after: have, want: 'latest' });
}

/** After this many failed attempts it fetches the configuration again. */
const ATTEMPTS = 4;

/** There was no response, so the group may have a new leader or the map may be out of date. */
function retry(turn: Turn): void {
  const { current, waits, map } = turn.state;
  if (current === null) return;
  turn.state.hops = 0;
  const group = groupOf(map, current.command);
  if (waits === 'answer' && group !== null) {
    turn.note('client-no-answer', { from: leaderOf(turn, group), seq: current.seq });
    tryNextServer(turn, group);
  }
  if (needsMap(turn.state, group)) askForMap(turn);
  else send(turn);
}

/** A group in which no leader can be found may have left. While the controller is silent, the old map is still worth trying. */
function needsMap({ env, current, waits, misses }: ClientState, group: GroupId | null): boolean {
  if (lacks(env, 'stale-configurations-refreshed'))
    return waits === 'map' || (waits === 'answer' && group !== CONTROLLER && current!.attempts % ATTEMPTS === 0);
  return group !== CONTROLLER && misses >= ATTEMPTS;
}

function tryNextServer(turn: Turn, group: GroupId): void {
  turn.state.misses += 1;
  setLeader(turn, group, nextOf(turn.state.env, group, leaderOf(turn, group)));
}

function hear(turn: Turn, from: NodeId, message: Message, service: RoutedService): void {
  if (message.type === 'Configuration' && message.config !== null) onConfiguration(turn, message.config);
  if (message.type === 'ClientReply') onReply(turn, from, message, service);
}

/** A map may arrive late or come from a lagging server, so only a newer one is accepted. */
function onConfiguration(turn: Turn, config: Config): void {
  const { map, waits, env } = turn.state;
  if (map === null || config.num > map.num || !ruleOn(env, 'newer-map-only')) {
    turn.note('map-newer', { config: config.num, was: map?.num ?? -1 });
    turn.state.map = config;
    if (waits === 'map') send(turn);
  } else if (waits === 'map') {
    turn.note('map-not-newer', { config: config.num, have: map.num });
    waitFor(turn, 'pause');
  }
}

function onReply(turn: Turn, from: NodeId, reply: ClientReply, service: RoutedService): void {
  const { current, map } = turn.state;
  const { seq, group } = reply;
  if (current?.seq !== seq) return turn.note('client-ignores', { from, seq });
  if (reply.status === 'ok' || reply.status === 'wrongGroup') setLeader(turn, group, from);
  switch (reply.status) {
    case 'ok':
      turn.state.misses = 0;
      return finishOperation(turn, 'ok', reply.result, service);
    case 'refused':
      return finishOperation(turn, 'fail', reply.why, service);
    case 'redirect':
      return onRedirect(turn, from, reply, reply.leader);
    case 'busy':
      turn.note('client-pauses', { from, seq, status: 'busy' });
      return waitFor(turn, 'pause');
    case 'wrongGroup':
      // If the group is the one that lags, there is no newer map to fetch, so wait.
      return map === null || reply.config >= map.num ? askForMap(turn) : waitFor(turn, 'pause');
  }
}

/** Follows a redirect immediately, but backs off if the servers redirect to each other. */
function onRedirect(turn: Turn, from: NodeId, { group, seq }: ClientReply, leader: NodeId | null): void {
  turn.state.hops += 1;
  if (leader === null || leader === from || turn.state.hops > turn.state.env.servers.length) {
    if (from === leaderOf(turn, group)) tryNextServer(turn, group);
    turn.note('client-pauses', { from, seq, status: 'redirect' });
    return waitFor(turn, 'pause');
  }
  setLeader(turn, group, leader);
  turn.note('client-follows', { from, to: leader, seq });
  send(turn);
}
