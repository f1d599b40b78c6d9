/** What a leader does besides replicating: takes office, proposes, keeps time and checks that it is still followed (§3.5, §6.2, §10.2.1). */
import { ruleOn, type NodeId } from '#model/protocol.ts';
import { adoptConfig, isQuorum, membersOf, votersOf } from './configuration.ts';
import { becomeFollower } from './election.ts';
import { appended, entryText, lastIndex } from './log.ts';
import { changedProgress, sendHeartbeats, initialProgress, sendEntries } from './replication.ts';
import { beginRound } from './reads.ts';
import type { ServerTurn } from './server-turn.ts';
import { numberSetting, booleanSetting } from './settings.ts';
import type { Entry, Progress, ServerState } from './state.ts';

type WithoutPlace<E> = E extends Entry ? Omit<E, 'index' | 'term'> : never;

/** §3.4: a majority voted for this server. Its log is right by definition; everyone else is asked to follow it. */
export function becomeLeader(turn: ServerTurn): void {
  const { state } = turn;
  const { env, currentTerm: term, log, votes } = state;
  turn.note('election-won', { term, votes: votes!.granted });
  state.role = 'leader';
  state.votes = null;
  state.leaderId = env.self;
  state.leading = {
    peers: {},
    termStart: lastIndex(log) + 1,
    round: 0,
    rounds: [],
    leaseFrom: null,
    leasing: env.config['reads'] === 'lease',
    handedOver: false,
    transfer: null,
    change: null,
  };
  updatePeers(turn);
  turn.fact({ type: 'leads', epoch: term });
  turn.cancelTimer('election');
  turn.setTimer('quorum', numberSetting(env, 'electionTimeout'));
  if (ruleOn(env, 'noop-at-start')) propose(turn, { kind: 'no-op' });
  else sendHeartbeats(turn);
  turn.setTimer('heartbeat', numberSetting(env, 'heartbeat'));
}

/** Leaders (figure 3.1): a command is appended to the own log; to the disk and to the followers at the same time (§10.2.1). */
export function propose(turn: ServerTurn, proposal: WithoutPlace<Entry>): void {
  const { state } = turn;
  const entry = { index: lastIndex(state.log) + 1, term: state.currentTerm, ...proposal } as Entry;
  const { index, term } = entry;
  const client = 'client' in entry && entry.client !== state.env.self ? entry.client : null;
  state.log = appended(state.log, [entry]);
  turn.note('proposed', { index, term, value: entryText(entry, turn.application.text), client });
  if (entry.kind === 'config') {
    adoptConfig(turn);
    updatePeers(turn);
  }
  saveLater(turn);
  for (const id in state.leading!.peers) sendEntries(turn, id);
}

/** Writes at once and forces a little later, for several entries together. */
function saveLater(turn: ServerTurn): void {
  const { env, disk, synced } = turn.state;
  const latency = numberSetting(env, 'diskLatency');
  if (latency === 0) return turn.force();
  const running = synced < lastIndex(disk.log);
  turn.writeLater();
  if (!running) turn.setTimer('sync', latency);
}

/** The disk is done: now the own copy counts. */
export function onSync(turn: ServerTurn): void {
  if (turn.state.synced >= lastIndex(turn.state.log)) return;
  turn.force();
  turn.note('synced', { index: turn.state.synced });
}

/** §4.1: replicates to all servers that are in the configuration or catch up for the next one, and to no others. */
export function updatePeers(turn: ServerTurn): void {
  const { config, env, leading } = turn.state;
  const { peers, change } = leading!;
  const wanted = [...membersOf(config), ...(change?.catchUp ?? [])].filter((id) => id !== env.self);
  const kept = wanted.map((id): [NodeId, Progress] => [id, peers[id] ?? initialProgress(turn)]);
  turn.lead({ peers: Object.fromEntries(kept) });
}

/** §3.4: regular heartbeats keep others from campaigning; for a lease each is a round. */
export function onHeartbeatTimer(turn: ServerTurn): void {
  turn.setTimer('heartbeat', numberSetting(turn.state.env, 'heartbeat'));
  if (turn.state.leading!.leasing) beginRound(turn);
  sendHeartbeats(turn);
}

/** §6.2: a leader that no quorum answered for an election timeout steps down, so that its clients look elsewhere. */
export function checkQuorum(turn: ServerTurn): void {
  const { env, config, currentTerm: term, leading } = turn.state;
  const { peers } = leading!;
  if (
    booleanSetting(env, 'checkQuorum') &&
    ruleOn(env, 'check-quorum') &&
    !isQuorum(env, config, (id) => isHeard(turn.state, id))
  ) {
    turn.note('steps-down-no-quorum', { term, heard: votersOf(config).filter((id) => isHeard(turn.state, id)) });
    return becomeFollower(turn);
  }
  turn.setTimer('quorum', numberSetting(env, 'electionTimeout'));
  const unheard = { ...peers };
  for (const id in peers) if (peers[id]!.active) unheard[id] = changedProgress(peers[id]!, { active: false });
  turn.lead({ peers: unheard });
}

function isHeard({ env, leading }: ServerState, id: NodeId): boolean {
  return id === env.self || (leading!.peers[id]?.active ?? false);
}
