/** The panels of ZAB: phases and votes, histories and how they were brought in line, the leader's view, what a read may miss. */
import type { Panel, Statement, StatementsPanel, TableCell, Field, PhasePanel, PhaseRow } from '#model/panels.ts';
import { ruleOn, type NodeId } from '#model/protocol.ts';
import { contentsText, statement, tablePanel } from '#protocols/kit/view/panels.ts';
import { lastCommitted, placeAfter, type ZabObserved } from '#protocols/zab/verify/observer.ts';
import { serversUp, serversIn, topLeader } from '#protocols/zab/verify/records.ts';
import type { ZabMoment, ZabServer, ZabWorld } from '#protocols/zab/verify/records.ts';
import { txnAt, countAfter, lastLogged } from '#protocols/zab/node/history.ts';
import { isSynced } from '#protocols/zab/node/leader.ts';
import type { ServerState, Following, Leading, Phase } from '#protocols/zab/node/state.ts';
import { txnText, spanText } from '#protocols/zab/node/txn.ts';
import { epochOf, NO_ZXID, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import type { ViewWords } from '#protocols/zab/strings/types.ts';
import { historyPanel } from './history-panel.ts';
import { observersOf, isQuorum, quorumSize, votersOf, isVoter } from '#protocols/zab/node/settings.ts';
import { toneOf } from './tone.ts';

export function zabPanels(moment: ZabMoment, observed: ZabObserved, words: ViewWords): readonly Panel[] {
  const { world } = moment;
  const inTab = (tab: keyof ViewWords['tabs'], ...panels: readonly Panel[]) =>
    panels.map((panel) => ({ ...panel, tab: words.tabs[tab] }));
  return [
    ...inTab('phases', phasesPanel(world, observed, words), votesPanel(world, words)),
    ...inTab('history', historyPanel(moment, observed, words), synchronisationPanel(observed, words)),
    ...inTab('leader', learnersPanel(world, words), proposalsPanel(world, words)),
    ...inTab('reads', readsPanel(world, observed, words), machinesPanel(world, words)),
  ];
}

const zxidCell = (zxid: Zxid): TableCell => ({ text: zxidText(zxid), epoch: epochOf(zxid) });

/** The vote of each server, and the votes that it has received. */
function votesPanel(world: ZabWorld, words: ViewWords) {
  const servers = serversUp(world);
  const voters = servers[0] === undefined ? [] : votersOf(servers[0].env);
  const rows = servers.map((state) => {
    const { self: node } = state.env;
    const heard = voters.map((id) => heardCell(state, id, words));
    return { node, cells: [node, String(state.round), ownCell(state, words), ...heard] };
  });
  const table = tablePanel(words, 'votes', ['server', 'round', 'ownVote'], rows);
  return { ...table, columns: [...table.columns, ...voters] };
}

function ownCell({ vote, role }: ServerState, { votes }: ViewWords): TableCell {
  const text = votes.vote(vote.leader, vote.peerEpoch, vote.zxid);
  return role === 'LOOKING'
    ? { text, epoch: vote.peerEpoch }
    : { text: votes.decided(text, role), epoch: vote.peerEpoch, mood: 'muted' };
}

/** Only who looks for a leader keeps count; good: it agrees with the own vote. */
function heardCell({ env, vote, electing, round }: ServerState, from: NodeId, { none, votes }: ViewWords): TableCell {
  const decided = electing?.outofelection[from];
  const ballot = electing?.recvset[from] ?? decided;
  if (ballot === undefined || from === env.self) return { text: none, mood: 'muted' };
  const brief = `${ballot.leader} ${zxidText(ballot.zxid)}`;
  const text = decided === undefined ? brief : votes.decided(brief, decided.state);
  return {
    text: ballot.electionEpoch === round ? text : votes.inRound(text, ballot.electionEpoch),
    mood: ballot.leader === vote.leader ? 'good' : 'warn',
    epoch: ballot.peerEpoch,
  };
}

function statements(id: 'synchronisation' | 'reads', list: readonly Statement[], words: ViewWords): StatementsPanel {
  return { type: 'statements', id, ...words.panels[id], statements: list };
}

/** How each learner was brought in line the last time, the latest decision of its leader. */
function synchronisationPanel(observed: ZabObserved, words: ViewWords) {
  const { source, decision, reason } = words.synchronisation;
  const list = Object.values(observed.syncs).map((chosen) => {
    const { leader, learner, kind, why } = chosen;
    const rule = why.slice(0, 2);
    const text = decision(leader, learner, kind, rule, reason(chosen));
    return statement(kind === 'DIFF' ? 'plain' : 'warn', text, `${source}, ${rule}`, learner);
  });
  return statements('synchronisation', list, words);
}

function learnersPanel(world: ZabWorld, words: ViewWords) {
  const { env, leading = null, lastCommitted: delivered = NO_ZXID } = topLeader(world) ?? {};
  const { leader, none, roles } = words;
  const rows = (env?.servers ?? []).flatMap((node) => {
    const learner = leading?.learners[node];
    if (leading === null || learner === undefined) return [];
    const { stage, sync, lastZxid, observer } = learner;
    const acked = leading.outstanding.filter(({ acks }) => acks.includes(node)).at(-1)?.txn.zxid ?? delivered;
    const silence = leading.tick - learner.heard;
    const text = observer ? `${leader.stages[stage]}, ${roles.OBSERVING}` : leader.stages[stage];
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
  return tablePanel(words, 'learners', ['learner', 'stage', 'sync', 'lastZxid', 'acked', 'heard'], rows);
}

function proposalsPanel(world: ZabWorld, words: ViewWords) {
  const { env, leading = null } = topLeader(world) ?? {};
  const rows = (leading?.outstanding ?? []).map(({ txn, acks }) => {
    const mood = isQuorum(env!, acks) ? ('good' as const) : ('warn' as const);
    const heard = { text: words.leader.acks(acks, quorumSize(env!)), mood };
    return { node: null, cells: [zxidCell(txn.zxid), txnText(txn), heard] };
  });
  return tablePanel(words, 'proposals', ['zxid', 'transaction', 'acks'], rows);
}

/** Which servers would answer a plain read with an old value right now: what the observer knows, and no server does. */
function readsPanel(world: ZabWorld, observed: ZabObserved, words: ViewWords) {
  const newest = topLeader(world);
  const epoch = newest?.phase === 'BROADCAST' ? newest.currentEpoch : 0;
  const list = serversIn(world).map((server) => readStatement(server, epoch, observed, words));
  return statements('reads', list, words);
}

function readStatement(
  { node, state }: ZabServer,
  newest: number,
  observed: ZabObserved,
  { reads }: ViewWords,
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

function machinesPanel(world: ZabWorld, words: ViewWords) {
  const rows = serversIn(world).map(({ node, state, latest }) => {
    const { store, sessions } = state?.machine ?? latest.snapshot.machine;
    const clients = Object.values(sessions).map(({ client }) => client);
    const delivered = zxidCell(state?.lastCommitted ?? latest.snapshot.zxid);
    return { node, cells: [node, delivered, contentsText(store, words.none), clients.join(', ') || words.none] };
  });
  return tablePanel(words, 'machines', ['server', 'delivered', 'contents', 'sessions'], rows);
}

const PHASES: readonly Phase[] = ['ELECTION', 'DISCOVERY', 'SYNCHRONIZATION', 'BROADCAST'];

export function phasesPanel(world: ZabWorld, observed: ZabObserved, words: ViewWords): PhasePanel {
  return {
    type: 'phases',
    id: 'phases',
    title: words.panels.phases.title,
    phases: PHASES.map((id) => {
      const { title: label, text } = words.phases[id];
      return { id, label, text };
    }),
    rows: serversIn(world).map((server) => rowOf(server, observed, words)),
    lines: linesOf(world, words),
  };
}

function rowOf({ node, state, latest }: ZabServer, observed: ZabObserved, words: ViewWords): PhaseRow {
  const { acceptedEpoch, currentEpoch } = latest;
  const epochFigure = (name: 'acceptedEpoch' | 'currentEpoch') =>
    ({ label: words.fields[name], text: String(latest[name]), epoch: latest[name], on: 'disk' }) as const;
  const zxidFigure = (name: 'lastLogged' | 'lastCommitted', zxid: Zxid, on: Field['on']) =>
    ({ label: words.fields[name], text: zxidText(zxid), epoch: zxid === NO_ZXID ? null : epochOf(zxid), on }) as const;
  return {
    node,
    tone: state === null ? 'down' : toneOf(state),
    epoch: currentEpoch,
    phase: state === null || state.role === 'STOPPED' ? null : state.phase,
    text: state === null ? words.standing.down(acceptedEpoch, currentEpoch) : statusText(state, observed, words),
    figures: [
      epochFigure('acceptedEpoch'),
      epochFigure('currentEpoch'),
      zxidFigure('lastLogged', lastLogged(latest), 'disk'),
      ...(state === null ? [] : [zxidFigure('lastCommitted', state.lastCommitted, 'memory')]),
    ],
  };
}

/** What it waits for, or does. */
function statusText(state: ServerState, observed: ZabObserved, words: ViewWords): string {
  const { role, acceptedEpoch, currentEpoch, following, leading } = state;
  if (role === 'STOPPED') return words.standing.stopped(lastLogged(state), currentEpoch, acceptedEpoch);
  if (leading !== null) return leads(state, leading, words);
  if (following !== null) return follows(state, following, observed, words);
  return electionText(state, words);
}

function electionText({ env, vote, electing }: ServerState, { standing: words }: ViewWords): string {
  const { recvset = {}, finalizing = false } = electing ?? {};
  const agree = Object.keys(recvset).filter((id) => recvset[id]!.leader === vote.leader && isVoter(env, id));
  return finalizing
    ? words.finalizing(vote.leader, agree.toSorted())
    : words.voting(vote.leader, vote.peerEpoch, vote.zxid, agree.toSorted(), quorumSize(env));
}

function follows(
  { env, phase, log, lastCommitted }: ServerState,
  { leader, attempts, connected, newEpoch, sync }: Following,
  observed: ZabObserved,
  { standing: words, synchronisation }: ViewWords,
): string {
  if (phase === 'BROADCAST') return words.serving(leader, countAfter(log, lastCommitted));
  if (sync === null && newEpoch !== null) return words.waitsForSync(leader, newEpoch);
  if (sync === null) return connected ? words.waitsForEpoch(leader) : words.connecting(leader, attempts);
  const decision = observed.syncs[env.self];
  const reason = decision?.leader === leader ? synchronisation.reason(decision) : null;
  if (sync.acked) return words.waitsForUpToDate(sync.kind, leader, reason);
  return words.synchronising(sync.kind, leader, spanText(sync.packetsNotCommitted), reason);
}

function leads({ env, phase }: ServerState, leading: Leading, { standing: words }: ViewWords): string {
  const { connecting, newEpoch, electing, newLeaderAcks, learners, outstanding } = leading;
  const needed = quorumSize(env);
  const connected = env.servers.filter((id) => id in connecting);
  const serving = env.servers.filter((id) => learners[id]?.stage === 'serving');
  if (newEpoch === null) return words.gathers(connected, needed);
  if (phase === 'DISCOVERY') return words.proposedEpoch(newEpoch, electing, needed);
  if (phase === 'SYNCHRONIZATION') return words.synchronises(newLeaderAcks, needed);
  return words.leads(serving, outstanding.length);
}

/** What counts as a quorum, and whether there can be one. */
function linesOf(world: ZabWorld, { standing: words }: ViewWords): PhasePanel['lines'] {
  const env = (topLeader(world) ?? serversUp(world)[0])?.env;
  if (env === undefined) return [];
  const voters = votersOf(env);
  const up = voters.filter((id) => world.nodes[id]?.status === 'up').length;
  const needed = quorumSize(env);
  const quorum = statement('muted', words.quorum(needed, voters.length, observersOf(env)));
  return up < needed ? [quorum, statement('bad', words.noQuorumUp(up, needed))] : [quorum];
}
