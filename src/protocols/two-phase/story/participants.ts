/** The lines of two-phase commit's story about participants. */
import type { NodeId } from '#model/protocol.ts';
import type { Line, Tally } from '#model/story/story.ts';
import { keepsRules } from '#protocols/shared/kit/story/conditions.ts';
import { isInFlight } from '#protocols/shared/kit/story/in-flight.ts';
import { byTransaction, nameOf } from '#protocols/shared/transactions/story/lines.ts';
import { lookup } from '#protocols/two-phase/node/recent.ts';
import { booleanSetting } from '#protocols/two-phase/node/settings.ts';
import type { Decision, Message, Nodes } from '#protocols/two-phase/node/state.ts';
import type { TwoPhaseStoryStrings } from '#protocols/two-phase/strings/en-story.ts';
import { blockedIn, keysLockedBy } from '#protocols/two-phase/verify/doubt.ts';
import { diskOf, unanimity, type CommitLines, type CommitScene } from './scene.ts';

type About = { readonly tid: string };
type Told = About & { readonly from: NodeId };

/** The participants that have voted yes or read-only, whether or not the vote has arrived. */
function voteTally({ tid }: About, scene: CommitScene): Tally | undefined {
  // The count would be out of date by the end of the round.
  if (isInFlight<Message>(scene.world, (message) => message.type === 'PREPARE' && message.tid === tid))
    return undefined;
  const { participants } = scene.was.nodes[scene.node]!.state!.participating[tid] ?? {};
  const hasAgreed = (node: NodeId): boolean => {
    const { log, finished } = diskOf(scene.world, node);
    const known = scene.world.nodes[node]!.state?.finished ?? finished;
    return lookup(known, tid) === 'readOnly' || log.some((one) => one.tid === tid && one.kind === 'prepared');
  };
  return participants === undefined ? undefined : unanimity(participants.filter(hasAgreed), participants, scene);
}

export function votingLines(strings: TwoPhaseStoryStrings): CommitLines {
  const { names } = strings;
  const vote = { name: names.vote, weight: 'detail', same: byTransaction, quorum: voteTally } as const;
  const refusal = { name: names.vote, weight: 'step', same: byTransaction } as const;
  return {
    works: {
      name: names.workDone,
      weight: 'detail',
      same: byTransaction,
      say: ({ tid }, group) =>
        strings.works(
          group.nodes,
          nameOf(tid, group),
          group.all.flatMap(({ keys }) => keys),
        ),
    },
    'work-ignored': {
      ...refusal,
      name: names.work,
      skip: ({ finish }) => finish === null,
      say: (_, { nodes }) => strings.ignoresWork(nodes),
    },
    'votes-yes': {
      ...vote,
      say: ({ tid, forced }, group) => strings.votesYes(group.nodes, nameOf(tid, group), forced),
      why: (_, { scenario }) => (keepsRules(scenario) ? strings.whyVotesYes : undefined),
    },
    'will-vote-no': { name: names.voteNo, weight: 'result', say: (_, { nodes }) => strings.willVoteNo(nodes) },
    'cannot-vote-no': {
      name: names.voteNo,
      weight: 'result',
      same: (_, { node }) => node,
      say: ({ tid }, { node }) => (tid === null ? strings.hasNoVote(node) : strings.hasVotedYes(node)),
    },
    'votes-no-as-told': { ...refusal, say: ({ tid }, group) => strings.votesNoAsTold(group.nodes, nameOf(tid, group)) },
    'votes-no-after-restart': {
      ...refusal,
      say: ({ tid }, group) => strings.votesNoAfterRestart(group.nodes, nameOf(tid, group)),
    },
    'votes-read-only': { ...vote, say: ({ tid }, group) => strings.votesReadOnly(group.nodes, nameOf(tid, group)) },
    'gives-up-waiting-for-prepare': {
      ...refusal,
      name: names.timeout,
      weight: 'result',
      say: ({ tid }, group) => strings.givesUp(group.nodes, nameOf(tid, group)),
    },
    'refuses-late-prepare': {
      ...refusal,
      // A duplicate of a Prepare that the participant has already agreed to gets no response.
      skip: ({ finish }) => finish === 'commit' || finish === 'readOnly',
      same: ({ tid, finish }) => [tid, finish],
      say: ({ tid, finish }, group) => strings.refusesPrepare(group.nodes, nameOf(tid, group), finish === null),
    },
    'prepares-unknown': {
      ...refusal,
      say: ({ tid }, group) => strings.preparesUnknown(group.nodes, nameOf(tid, group)),
    },
  };
}

export function outcomeLines(strings: TwoPhaseStoryStrings): CommitLines {
  const { names } = strings;
  /** The participant that passed the decision on, or null if it came from the coordinator or the node itself. */
  const peerIn = ({ tid, from }: Told, { was, node }: CommitScene): NodeId | null =>
    from === node || from === was.nodes[node]!.state!.participating[tid]?.coordinator ? null : from;
  const hadLocks = ({ tid }: About, { was, node }: CommitScene): boolean => keysLockedBy(was, [node], tid).length > 0;
  const applies = (decision: Decision, { tid }: About, { was, node }: CommitScene): Line<Told, CommitScene> => ({
    name: names.outcome[decision],
    weight: 'result',
    isConsequence: (was.nodes[node]!.state!.participating[tid]?.asked ?? 0) > 0,
    same: (told, scene) => [told.tid, peerIn(told, scene), hadLocks(told, scene)],
    say: (told, group) =>
      strings.applies(group.nodes, nameOf(told.tid, group), decision, peerIn(told, group), hadLocks(told, group)),
  });
  const operator = { name: names.heuristic, weight: 'result' } as const;
  return {
    commits: (about, scene) => applies('commit', about, scene),
    aborts: (about, scene) => applies('abort', about, scene),
    'decision-known': {
      name: names.decision.commit,
      weight: 'step',
      same: byTransaction,
      // With all rules on, a participant has no record only of a transaction that it finished long ago.
      skip: ({ decision, finish }, { scenario }) => decision !== 'commit' || finish !== null || keepsRules(scenario),
      say: ({ tid }, group) => strings.hasNothingToCommit(group.nodes, nameOf(tid, group)),
    },
    'aborts-alone-in-doubt': {
      name: names.outcome.abort,
      weight: 'result',
      say: ({ tid }, group) => strings.abortsAlone(group.nodes, nameOf(tid, group)),
    },
    'heuristic-decision': {
      ...operator,
      say: ({ tid, decision }, group) => strings.guesses(group.node, nameOf(tid, group), decision),
    },
    'heuristic-refused': { ...operator, weight: 'step', say: (_, { node }) => strings.nothingToGuess(node) },
    'heuristic-was-right': {
      ...operator,
      say: ({ decision }, { nodes }) => strings.guessed(nodes, decision, decision),
    },
    'heuristic-damage': {
      ...operator,
      say: ({ decided, outcome }, { nodes }) => strings.guessed(nodes, decided, outcome),
    },
  };
}

export function terminationLines(strings: TwoPhaseStoryStrings): CommitLines {
  const { names } = strings;
  const askers = (all: readonly { readonly to: NodeId }[]): Nodes => all.map(({ to }) => to);
  const peer = { name: names.peerReply, weight: 'step', same: byTransaction } as const;
  const noOutcome = { ...peer, isTentative: true } as const;
  const isInDoubt = ({ tid }: About, { state }: CommitScene): boolean => state.participating[tid]?.phase === 'prepared';
  const inquiry = { name: names.inquiry, weight: 'step', retry: true, isTentative: true } as const;
  return {
    inquires: {
      ...inquiry,
      isConsequence: true,
      same: (about, scene) => [about.tid, isInDoubt(about, scene)],
      say: (params, group) =>
        isInDoubt(params, group)
          ? strings.inquires(
              group.nodes,
              nameOf(params.tid, group),
              params.coordinator,
              group.all.flatMap(({ peers }) => peers),
            )
          : strings.checksGuess(group.nodes, params.coordinator),
    },
    'keeps-waiting': { ...inquiry, say: ({ tid }, group) => strings.keepsWaiting(group.nodes, nameOf(tid, group)) },
    'peer-tells': {
      ...peer,
      same: ({ tid, decision }) => [tid, decision],
      say: ({ tid, decision }, group) => strings.tells(group.nodes, askers(group.all), nameOf(tid, group), decision),
    },
    'peer-aborts-itself': {
      ...peer,
      say: ({ tid, binds }, group) =>
        binds
          ? strings.votesNoWhenAsked(group.nodes, askers(group.all), nameOf(tid, group))
          : strings.hasNotVoted(group.nodes, askers(group.all), nameOf(tid, group), false),
    },
    'peer-never-saw': {
      ...peer,
      say: ({ tid }, group) => strings.hasNotVoted(group.nodes, askers(group.all), nameOf(tid, group), true),
    },
    'peer-cannot-tell': { ...noOutcome, weight: 'detail', say: (_, { nodes }) => strings.cannotTell(nodes) },
    'peer-in-doubt-too'({ tid }, { world, scenario, state, node }) {
      const isKnown = keepsRules(scenario) && !booleanSetting(state.env, 'paxosCommit');
      const blocked = isKnown ? blockedIn(world, state.env, tid) : [];
      if (!blocked.includes(node))
        return { ...noOutcome, weight: 'detail', say: (_, { nodes }) => strings.inDoubtToo(nodes) };
      return {
        ...noOutcome,
        name: names.blocked,
        isConsequence: true,
        say: (_, group) => strings.blocked(blocked, nameOf(tid, group), keysLockedBy(world, blocked, tid)),
        why: () => strings.whyBlocked,
      };
    },
  };
}
