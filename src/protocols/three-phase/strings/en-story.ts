/** The English sentences of three-phase commit's rounds. The table that uses them is in `story/`. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import {
  agree,
  keyList,
  mention,
  the,
  withCommand,
  type Named,
} from '#protocols/shared/transactions/strings/en-story.ts';
import type { Entry, Nodes, Outcome } from '#protocols/three-phase/node/state.ts';
import { DONE, STATES } from './en-phrases.ts';

type State = Entry['state'];

/** 'commits the transaction' or 'abort', agreeing with the nodes. */
const decide = (nodes: Nodes, outcome: Outcome, named: Named): string =>
  `${outcome}${agree(nodes, 's', '')}${mention('', named)}`;

const en = {
  names: {
    canCommit: 'CanCommit (phase 1)',
    vote: 'Vote',
    preCommit: 'PreCommit (phase 2)',
    preAbort: 'PreAbort',
    ack: 'Acknowledge',
    decision: { commit: 'DoCommit (phase 3)', abort: 'Abort' },
    outcome: { commit: 'Committed', abort: 'Aborted' },
    timeout: 'Timeout',
    blocked: 'Blocked',
    disagreement: 'Disagreement',
    election: 'Election',
    takeover: 'Termination protocol',
    state: 'State report',
    superseded: 'Newer coordinator',
    inquiry: 'Ask for the outcome',
  },

  /** `command` is null if the client has given up. */
  begins(node: NodeId, named: Named, command: string | null, others: Nodes): string {
    const transaction = command === null ? the(named) : withCommand(named.client, command);
    if (others.length === 0) return `${node} executes ${transaction} alone.`;
    return `${node} asks ${nodeList(others)} whether ${agree(others, 'it', 'they')} can commit ${transaction}.`;
  },
  votesYes: (nodes: Nodes, named: Named, keys: readonly string[]) =>
    `${does(nodes, 'locks', 'lock')} ${keyList(keys)} and ${agree(nodes, 'votes', 'vote')} yes${mention('on', named)}. ${agree(nodes, 'It is', 'They are')} now uncertain of the outcome.`,
  abortsAfterNo: (node: NodeId, named: Named, voter: NodeId) =>
    `${voter} voted no, so ${node} ${decide([node], 'abort', named)}.`,
  abortsAfterTimeout: (node: NodeId, named: Named, missing: Nodes) =>
    `${node} gets no yes from ${nodeList(missing, 'or')} in time, so it ${decide([node], 'abort', named)}.`,

  preCommits: (node: NodeId, named: Named, missing: Nodes) =>
    missing.length === 0
      ? `All have voted yes${mention('on', named)}. Before it commits, ${node} sends PreCommit to tell them so.`
      : `With the rule off, ${node} sends PreCommit${mention('for', named)} without a yes from ${nodeList(missing, 'or')}.`,
  whyPreCommit:
    'The extra phase means that no site commits while a running one is uncertain, so survivors can decide alone.',
  resumes: (node: NodeId, named: Named, goal: 'p' | 'pa') =>
    goal === 'p'
      ? `At least one site is committable, so ${node} repeats the PreCommit phase${mention('for', named)}.`
      : `The reported states allow only an abort, so ${node} sends PreAbort${mention('for', named)}.`,
  acknowledges: (nodes: Nodes, named: Named, state: State) =>
    `${does(nodes, 'becomes', 'become')} ${STATES[state]}${mention('for', named)}, and ${agree(nodes, 'acknowledges', 'acknowledge')} that.`,
  asksAgain: (node: NodeId, missing: Nodes) =>
    `With the rule off, ${node} keeps waiting for ${nodeList(missing)}, and asks again.`,
  blocked: (nodes: Nodes, named: Named) =>
    `${nodeList(nodes)} cannot gather a quorum${mention('for', named)}, and so ${agree(nodes, 'decides', 'decide')} nothing for now.`,

  decides: (node: NodeId, named: Named, sites: Nodes, outcome: Outcome) =>
    `${does(sites, 'is', 'are')} ${STATES[outcome === 'commit' ? 'p' : 'pa']}, so ${node} ${decide([node], outcome, named)} and announces it.`,
  commitsWithout: (node: NodeId, named: Named, silent: Nodes) =>
    `${node} hears nothing from ${nodeList(silent, 'or')} in time, assumes a crash, and ${decide([node], 'commit', named)}.`,
  commitsAtOnce: (node: NodeId, named: Named) =>
    `With the rule off, ${node} ${decide([node], 'commit', named)} without waiting until the others are committable.`,
  applies: (nodes: Nodes, named: Named, outcome: Outcome) =>
    `${does(nodes, 'learns', 'learn')} the decision and ${decide(nodes, outcome, named)}.`,
  commitsUnprepared: (nodes: Nodes, named: Named) =>
    `${does(nodes, 'is', 'are')} told to commit ${the(named)}, but ${agree(nodes, 'has', 'have')} no prepared work for it.`,
  disagrees: (nodes: Nodes, named: Named, from: NodeId, own: Outcome, told: Outcome) =>
    `${from} tells ${nodeList(nodes)} to ${told} ${the(named)}, but ${agree(nodes, 'it has', 'they have')} already ${DONE[own]}.`,

  elects: (nodes: Nodes, silent: NodeId, heir: NodeId) =>
    `${does(nodes, 'gives', 'give')} up on ${silent} and ${agree(nodes, 'elects', 'elect')} ${heir}.`,
  /** `silent` is the coordinator that it has given up on, if any. */
  takesOver: (node: NodeId, named: Named, silent: NodeId | null, asked: Nodes) =>
    `${node} ${silent === null ? '' : `gives up on ${silent}, `}takes over${mention('', named)}${asked.length === 0 ? '' : ` and asks ${nodeList(asked)} for ${agree(asked, 'its state', 'their states')}`}.`,
  whyTotalFailure: 'After a total failure, the restarted sites may decide once the last one to fail is among them.',
  reports: (nodes: Nodes, to: NodeId, state: State) =>
    `${does(nodes, 'tells', 'tell')} ${to} that ${agree(nodes, 'it is', 'they are')} ${STATES[state]}.`,
  whyState: {
    q: undefined,
    w: 'An uncertain site has voted yes, but has received neither PreCommit nor a decision.',
    p: 'A committable site has received PreCommit, so it knows that the votes were yes.',
    pa: 'An abortable site has received PreAbort.',
  },
  staysOut: (nodes: Nodes) => `${does(nodes, 'is', 'are')} only asking for the outcome, and may not help to decide it.`,
  ignores: (nodes: Nodes, from: NodeId) =>
    `${does(nodes, 'follows', 'follow')} a newer coordinator, and ${agree(nodes, 'refuses', 'refuse')} ${from}.`,
  standsDown: (nodes: Nodes, leader: NodeId) =>
    `${does(nodes, 'stops', 'stop')} coordinating, because ${leader} has taken over.`,

  adopts: (node: NodeId, named: Named, site: NodeId, outcome: Outcome) =>
    `${site} has already ${DONE[outcome]} ${the(named)}, so ${node} does the same and tells the others.`,
  findsAllUncertain: (node: NodeId, named: Named, sites: Nodes) =>
    sites.length === 1
      ? `${node} is uncertain and hears from no other site, so it ${decide([node], 'abort', named)}.`
      : `${nodeList(sites)} are all uncertain, so ${node} ${decide([node], 'abort', named)}.`,
  whyMayAbort:
    'No site commits while a running one is uncertain. That holds only if the silent sites have really crashed.',
  decidesAlone: (nodes: Nodes, named: Named, state: State, outcome: Outcome) =>
    `${does(nodes, 'times', 'time')} out while ${STATES[state]}, and ${decide(nodes, outcome, named)} without asking anyone.`,
  abortsUnvoted: (nodes: Nodes, named: Named) =>
    `Asked about ${the(named)}, ${does(nodes, 'has', 'have')} no yes vote on record, and ${agree(nodes, 'aborts', 'abort')} it.`,
  tells: (nodes: Nodes, to: NodeId, named: Named, outcome: Outcome) =>
    `${does(nodes, 'tells', 'tell')} ${to} that ${the(named)} ${DONE[outcome]}.`,
  doesNotKnow: (nodes: Nodes, askers: Nodes) =>
    `${does(askers, 'asks', 'ask')} for the outcome, but ${does(nodes, 'does', 'do')} not know it.`,

  outlook: {
    /** `without` is the first coordinator, if they cannot all reach it. */
    canDecide: (nodes: Nodes, named: Named, without: NodeId | null) =>
      `${nodeList(nodes)} can still reach a decision${mention('on', named)}${without === null ? '' : `, even without ${without}`}.`,
    blocked: (nodes: Nodes, named: Named) =>
      `${nodeList(nodes)} cannot reach a quorum, so ${the(named)} stays undecided there.`,
    mayDisagree: 'This variant cannot tell a cut from a crash, so each side may decide without the other.',
    cannotRecover: (nodes: Nodes) =>
      `${nodeList(nodes)} may have missed a decision and cannot reach a site that would know, so ${agree(nodes, 'it is', 'they are')} blocked.`,
    mustAsk: (nodes: Nodes) =>
      `${nodeList(nodes)} may have missed a decision, and must first hear from the other sites.`,
  },
};

export type ThreePhaseStoryStrings = typeof en;

export const threePhaseStoryStrings = defineStrings('threePhaseStory', en);
