/** ZAB's panels: histories and their synchronisation, phases and votes, the leader's state, and stale reads. */
import { toObject } from '#base/key-table.ts';
import { joinPhrases } from '#base/prose.ts';
import type {
  Panel,
  Statement,
  StatementsPanel,
  TableCell,
  Field,
  PhasePanel,
  PhaseRow,
} from '#model/panels/panels.ts';
import { compareNodes } from '#model/strings/en-phrases.ts';
import type { Moment } from '#model/world.ts';
import type { NodeId } from '#model/protocol.ts';
import { contentsText, statement, tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { ruleOn } from '#protocols/zab/node/rules.ts';
import { lastCommitted, placeAfter, type ZabObserved } from '#protocols/zab/verify/observer.ts';
import { serversUp, topLeader, type ZabMoment, type ZabServer, type ZabWorld } from '#protocols/zab/verify/records.ts';
import { txnAt, countAfter, lastLogged } from '#protocols/zab/node/history.ts';
import { isSynced } from '#protocols/zab/node/leader.ts';
import type { ServerState, Following, Leading, Phase } from '#protocols/zab/node/state.ts';
import { txnText, spanText } from '#protocols/zab/node/txn.ts';
import { epochOf, NO_ZXID, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import type { ViewStrings } from '#protocols/zab/strings/en-view.ts';
import { withLostCommits, historyPanel } from './history-panel.ts';
import { observersOf, isQuorum, quorumSize, votersOf, isVoter } from '#protocols/zab/node/settings.ts';
import { serversShown } from './servers.ts';
import { snapshotText } from './snapshot-text.ts';
import { toneOf } from './tone.ts';

export function zabPanels(
  moment: ZabMoment,
  observed: ZabObserved,
  strings: ViewStrings,
  run: readonly Moment[] = [],
): readonly Panel[] {
  const { world } = moment;
  const inTab = (tab: keyof ViewStrings['tabs'], ...panels: readonly Panel[]) =>
    panels.map((panel) => ({ ...panel, tab: strings.tabs[tab] }));
  return [
    ...inTab(
      'history',
      withLostCommits(historyPanel(moment, observed, strings), world, observed, run as readonly ZabMoment[]),
      synchronisationPanel(observed, strings),
    ),
    ...inTab('phases', phasesPanel(world, observed, strings), votesPanel(world, strings)),
    ...inTab('leader', learnersPanel(world, strings), proposalsPanel(world, strings)),
    ...inTab('reads', readsPanel(world, observed, strings), machinesPanel(world, strings)),
  ];
}

const zxidCell = (zxid: Zxid): TableCell => ({ text: zxidText(zxid), epoch: epochOf(zxid) });

/** The vote of each server, and the votes that it has received. */
function votesPanel(world: ZabWorld, strings: ViewStrings) {
  const servers = serversUp(world);
  const voters = servers[0] === undefined ? [] : votersOf(servers[0].env);
  const rows = servers.map((state) => {
    const { self: node } = state.env;
    const heard = voters.map((id) => heardCell(state, id, strings));
    return { node, cells: [node, String(state.round), ownCell(state, strings), ...heard] };
  });
  const table = tablePanel(strings, 'votes', ['server', 'round', 'ownVote'], rows);
  return { ...table, columns: [...table.columns, ...voters] };
}

function ownCell({ env, vote, role }: ServerState, { votes }: ViewStrings): TableCell {
  if (role === 'LOOKING' && !isVoter(env, env.self)) return { text: votes.observer, mood: 'muted' };
  const text = votes.vote(vote.leader, vote.peerEpoch, vote.zxid);
  return role === 'LOOKING'
    ? { text, epoch: vote.peerEpoch }
    : { text: votes.decided(text, role), epoch: vote.peerEpoch, mood: 'muted' };
}

/**
 * A vote that this server has received while looking for a leader. It is marked good if it matches the server's own
 * vote.
 */
function heardCell({ env, vote, electing, round }: ServerState, from: NodeId, { none, votes }: ViewStrings): TableCell {
  const decided = electing?.outofelection[from];
  const ballot = electing?.recvset[from] ?? decided;
  if (ballot === undefined || from === env.self) return { text: none, mood: 'muted' };
  const brief = ballot.zxid === NO_ZXID ? ballot.leader : `${ballot.leader} ${zxidText(ballot.zxid)}`;
  const text = decided === undefined ? brief : votes.decided(brief, decided.state);
  return {
    text: decided === undefined && ballot.electionEpoch === round ? text : votes.inRound(text, ballot.electionEpoch),
    mood: ballot.leader === vote.leader ? 'good' : 'warn',
    epoch: ballot.peerEpoch,
  };
}

function statements(
  id: 'synchronisation' | 'reads',
  list: readonly Statement[],
  strings: ViewStrings,
): StatementsPanel {
  return { type: 'statements', id, ...strings.panels[id], statements: list };
}

/** Shows how each learner was last synchronised, and why. */
function synchronisationPanel(observed: ZabObserved, strings: ViewStrings) {
  const { source, decision, reason } = strings.synchronisation;
  const list = Object.values(observed.syncs).map((chosen) => {
    const { leader, learner, kind } = chosen;
    const text = decision(leader, learner, kind, reason(chosen));
    return statement(kind === 'DIFF' ? 'plain' : 'warn', text, source, learner);
  });
  return statements('synchronisation', list, strings);
}

function learnersPanel(world: ZabWorld, strings: ViewStrings) {
  const { env, leading = null, lastCommitted: delivered = NO_ZXID } = topLeader(world) ?? {};
  const { leader, none, roles } = strings;
  const rows = (env?.servers ?? []).flatMap((node) => {
    const learner = leading?.learners[node];
    if (leading === null || learner === undefined) return [];
    const { stage, sync, lastZxid, observer } = learner;
    const acked = leading.outstanding.filter(({ acks }) => acks.includes(node)).at(-1)?.txn.zxid ?? delivered;
    const silence = leading.tick - learner.heard;
    const text = observer ? joinPhrases([leader.stages[stage], roles.OBSERVING]) : leader.stages[stage];
    const cells: readonly (string | TableCell)[] = [
      node,
      { text, mood: stage === 'serving' ? 'good' : 'plain' },
      sync ?? none,
      stage === 'connected' || stage === 'informed' ? none : zxidCell(lastZxid),
      observer || !isSynced(learner) ? none : zxidCell(acked),
      { text: leader.heard(silence), mood: silence > 2 ? 'warn' : 'plain' },
    ];
    return [{ node, cells }];
  });
  return tablePanel(strings, 'learners', ['learner', 'stage', 'sync', 'lastZxid', 'acked', 'heard'], rows);
}

function proposalsPanel(world: ZabWorld, strings: ViewStrings) {
  const { env, leading = null } = topLeader(world) ?? {};
  const rows = (leading?.outstanding ?? []).map(({ txn, acks }) => {
    const mood = isQuorum(env!, acks) ? ('good' as const) : ('warn' as const);
    const heard = { text: strings.leader.acks(acks, quorumSize(env!)), mood };
    return { node: null, cells: [zxidCell(txn.zxid), txnText(txn), heard] };
  });
  return tablePanel(strings, 'proposals', ['zxid', 'transaction', 'acks'], rows);
}

/** Shows which servers would return a stale value for a plain read. Only the observer knows this. */
function readsPanel(world: ZabWorld, observed: ZabObserved, strings: ViewStrings) {
  const newest = topLeader(world);
  const epoch = newest?.phase === 'BROADCAST' ? newest.currentEpoch : 0;
  const list = serversShown(world).map((server) => readStatement(server, epoch, observed, strings));
  return statements('reads', list, strings);
}

function readStatement(
  { node, state }: ZabServer,
  newest: number,
  observed: ZabObserved,
  { reads }: ViewStrings,
): Statement {
  const say = (mood: Statement['mood'], text: string, source?: string) => statement(mood, text, source, node);
  if (state === null) return say('muted', reads.down(node));
  const { role, phase, currentEpoch, lastCommitted: delivered, log, env } = state;
  const syncs = ruleOn(env, 'sync-through-leader');
  if (role === 'LOOKING') return say('muted', reads.looking(node));
  if (phase !== 'BROADCAST') return say('muted', reads.synchronising(node));
  const behind = observed.committed.length - placeAfter(observed, delivered);
  if (currentEpoch < newest) return say('bad', reads.cutOff(node, currentEpoch, newest, behind, syncs), reads.source);
  if (behind === 0) return say('good', reads.upToDate(node, delivered));
  const committed = lastCommitted(observed)?.zxid ?? NO_ZXID;
  if (role !== 'LEADING') return say('warn', reads.behind(node, behind, delivered, committed, syncs), reads.source);
  // The leader is the first to know of a commit.
  return txnAt(log, committed) === null
    ? say('bad', reads.lost(node, behind, delivered, committed))
    : say('bad', reads.outOfOrder(node, delivered, committed));
}

function machinesPanel(world: ZabWorld, strings: ViewStrings) {
  const rows = serversShown(world).map(({ node, state, latest }) => {
    const { store, sessions } = state?.machine ?? latest.snapshot.machine;
    const clients = Object.values(sessions).map(({ client }) => client);
    const delivered = zxidCell(state?.lastCommitted ?? latest.snapshot.zxid);
    const snapshot = latest.snapshot.through === NO_ZXID ? strings.none : snapshotText(latest.snapshot, strings);
    return {
      node,
      cells: [
        node,
        delivered,
        contentsText(toObject(store), strings.none),
        snapshot,
        clients.join(', ') || strings.none,
      ],
    };
  });
  return tablePanel(strings, 'machines', ['server', 'delivered', 'contents', 'snapshot', 'sessions'], rows);
}

const PHASES: readonly Phase[] = ['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST'];

export function phasesPanel(world: ZabWorld, observed: ZabObserved, strings: ViewStrings): PhasePanel {
  return {
    type: 'phases',
    id: 'phases',
    title: strings.panels.phases.title,
    phases: PHASES.map((id) => {
      const { title: label, text } = strings.phases[id];
      return { id, label, text };
    }),
    rows: serversShown(world).map((server) => rowOf(server, observed, strings)),
    lines: linesOf(world, strings),
  };
}

function rowOf({ node, state, latest }: ZabServer, observed: ZabObserved, strings: ViewStrings): PhaseRow {
  const { acceptedEpoch, currentEpoch } = latest;
  const epochFigure = (name: 'acceptedEpoch' | 'currentEpoch') =>
    ({ label: strings.fields[name], text: String(latest[name]), epoch: latest[name], on: 'disk' }) as const;
  const zxidFigure = (name: 'lastLogged' | 'lastCommitted', zxid: Zxid, on: Field['on']) =>
    ({
      label: strings.fields[name],
      text: zxidText(zxid),
      epoch: zxid === NO_ZXID ? null : epochOf(zxid),
      on,
    }) as const;
  return {
    node,
    tone: state === null ? 'down' : toneOf(state),
    epoch: currentEpoch,
    phase: state === null || state.role === 'STOPPED' ? null : state.phase,
    text: state === null ? strings.standing.down(acceptedEpoch, currentEpoch) : statusText(state, observed, strings),
    figures: [
      epochFigure('acceptedEpoch'),
      epochFigure('currentEpoch'),
      zxidFigure('lastLogged', lastLogged(latest), 'disk'),
      ...(state === null ? [] : [zxidFigure('lastCommitted', state.lastCommitted, 'memory')]),
    ],
  };
}

/** Describes what a server is doing or waiting for. */
function statusText(state: ServerState, observed: ZabObserved, strings: ViewStrings): string {
  const { role, acceptedEpoch, currentEpoch, following, leading } = state;
  if (role === 'STOPPED') return strings.standing.stopped(lastLogged(state), currentEpoch, acceptedEpoch);
  if (leading !== null) return leads(state, leading, strings);
  if (following !== null) return follows(state, following, observed, strings);
  return electionText(state, strings);
}

function electionText({ env, vote, electing }: ServerState, { standing: strings }: ViewStrings): string {
  if (!isVoter(env, env.self)) return strings.asksWhoLeads;
  const { recvset = {}, finalizing = false } = electing ?? {};
  const agree = Object.keys(recvset).filter((id) => recvset[id]!.leader === vote.leader && isVoter(env, id));
  return finalizing
    ? strings.finalizing(vote.leader, agree.toSorted(compareNodes))
    : strings.voting(vote.leader, vote.peerEpoch, vote.zxid, agree.toSorted(compareNodes), quorumSize(env));
}

function follows(
  { env, phase, log, lastCommitted }: ServerState,
  { leader, attempts, connected, newEpoch, sync }: Following,
  observed: ZabObserved,
  { standing: strings, synchronisation }: ViewStrings,
): string {
  if (phase === 'BROADCAST') return strings.serving(leader, countAfter(log, lastCommitted));
  if (sync === null && newEpoch !== null) return strings.waitsForSync(leader, newEpoch);
  if (sync === null) return connected ? strings.waitsForEpoch(leader) : strings.connecting(leader, attempts);
  const decision = observed.syncs[env.self];
  const reason = decision?.leader === leader ? synchronisation.reason(decision) : null;
  if (sync.acked) return strings.waitsForUpToDate(sync.kind, leader, reason);
  return strings.synchronising(sync.kind, leader, spanText(sync.packetsNotCommitted), reason);
}

function leads({ env, phase }: ServerState, leading: Leading, { standing: strings }: ViewStrings): string {
  const { connecting, newEpoch, electing, newLeaderAcks, learners, outstanding } = leading;
  const needed = quorumSize(env);
  const connected = env.servers.filter((id) => id in connecting);
  const serving = env.servers.filter((id) => learners[id]?.stage === 'serving');
  if (newEpoch === null) return strings.gathers(connected, needed);
  if (phase === 'DISCOVERY') return strings.proposedEpoch(newEpoch, electing, needed);
  if (phase === 'SYNCHRONIZATION') return strings.synchronises(newLeaderAcks, needed);
  return strings.leads(serving, outstanding.length);
}

/** States the quorum size, and warns if too few voters are up. */
function linesOf(world: ZabWorld, { standing: strings }: ViewStrings): PhasePanel['lines'] {
  const env = (topLeader(world) ?? serversUp(world)[0])?.env;
  if (env === undefined) return [];
  const voters = votersOf(env);
  const up = voters.filter((id) => world.nodes[id]?.status === 'up').length;
  const needed = quorumSize(env);
  const quorum = statement('muted', strings.quorum(needed, voters.length, observersOf(env)));
  return up < needed ? [quorum, statement('bad', strings.noQuorumUp(up, needed))] : [quorum];
}
