/** The lines of three-phase commit's story about its three phases. */
import type { Tally } from '#model/story/story.ts';
import { byTransaction, nameOf } from '#protocols/shared/transactions/story/lines.ts';
import { countsVotes, quorumsOf } from '#protocols/three-phase/node/settings.ts';
import type { Nodes, Outcome } from '#protocols/three-phase/node/state.ts';
import type { ThreePhaseStoryStrings } from '#protocols/three-phase/strings/en-story.ts';
import type { SiteLine, SiteLines, SiteScene } from './scene.ts';

type About = { readonly tid: string };
type Count = About & { readonly said: Nodes; readonly of: Nodes };

export function votingLines(strings: ThreePhaseStoryStrings): SiteLines {
  const { names } = strings;
  const abort = { name: names.decision.abort, weight: 'result' } as const;
  return {
    begins: {
      name: names.canCommit,
      weight: 'step',
      say: ({ tid, sites }, group) =>
        strings.begins(group.node, nameOf(tid, group), group.commandOf(tid), sites.slice(1)),
    },
    'votes-yes': {
      name: names.vote,
      weight: 'detail',
      same: byTransaction,
      say: ({ tid }, group) =>
        strings.votesYes(
          group.nodes,
          nameOf(tid, group),
          group.all.flatMap(({ keys }) => keys),
        ),
    },
    'no-aborts': {
      ...abort,
      say: ({ tid, from }, group) => strings.abortsAfterNo(group.node, nameOf(tid, group), from),
    },
    'votes-missing': {
      ...abort,
      say: ({ tid, missing }, group) => strings.abortsAfterTimeout(group.node, nameOf(tid, group), missing),
    },
  };
}

export function preCommitLines(strings: ThreePhaseStoryStrings): SiteLines {
  const { names } = strings;
  const ack = (state: 'p' | 'pa'): SiteLine<'committable'> => ({
    name: names.ack,
    weight: 'detail',
    same: ({ tid, rank }) => [tid, rank],
    say: ({ tid }, group) => strings.acknowledges(group.nodes, nameOf(tid, group), state),
  });
  return {
    'pre-commits': {
      name: names.preCommit,
      weight: 'step',
      retry: true,
      say({ tid }, group) {
        const [votes, named] = [group.also('all-yes'), nameOf(tid, group)];
        if (votes === undefined) return strings.resumes(group.node, named, 'p');
        return strings.preCommits(
          group.node,
          named,
          votes.of.filter((site) => !votes.said.includes(site)),
        );
      },
      why: () => strings.whyPreCommit,
    },
    'pre-aborts': {
      name: names.preAbort,
      weight: 'step',
      retry: true,
      say: ({ tid }, group) => strings.resumes(group.node, nameOf(tid, group), 'pa'),
    },
    'tr4-pre-commit': null,
    committable: ack('p'),
    abortable: ack('pa'),
    'asks-again': {
      name: names.timeout,
      weight: 'step',
      retry: true,
      isTentative: true,
      say: ({ missing }, { node }) => strings.asksAgain(node, missing),
    },
    // The decision or the PreCommit that follows in the same event tells this.
    'takes-for-crashed': null,
    blocked: {
      name: names.blocked,
      weight: 'step',
      retry: true,
      isTentative: true,
      same: byTransaction,
      say: ({ tid }, group) => strings.blocked(group.nodes, nameOf(tid, group)),
    },
  };
}

function tallyOf({ said, of }: Count, outcome: Outcome, { state: { env } }: SiteScene): Tally | undefined {
  return countsVotes(env) ? { nodes: said, need: quorumsOf(env, of.length)[outcome], of: of.length } : undefined;
}

export function decisionLines(strings: ThreePhaseStoryStrings): SiteLines {
  const { names } = strings;
  const decides = (outcome: Outcome): SiteLine<'all-acknowledged'> => ({
    name: names.decision[outcome],
    weight: 'result',
    say({ tid, said }, group) {
      const [silent, named] = [group.also('takes-for-crashed')?.missing, nameOf(tid, group)];
      if (silent !== undefined) return strings.commitsWithout(group.node, named, silent);
      return strings.decides(group.node, named, said, outcome);
    },
    quorum: (count, group) => tallyOf(count, outcome, group),
  });
  const applies = (outcome: Outcome): SiteLine<'commits'> => ({
    name: names.outcome[outcome],
    weight: 'result',
    same: byTransaction,
    say: ({ tid }, group) => strings.applies(group.nodes, nameOf(tid, group), outcome),
  });
  return {
    'all-acknowledged': decides('commit'),
    'quorum-acknowledged': decides('commit'),
    'quorum-pre-aborted': decides('abort'),
    'commits-unacknowledged': {
      name: names.decision.commit,
      weight: 'result',
      say: ({ tid }, group) => strings.commitsAtOnce(group.node, nameOf(tid, group)),
    },
    commits: applies('commit'),
    aborts: applies('abort'),
    'commits-unprepared': {
      name: names.outcome.commit,
      weight: 'result',
      same: byTransaction,
      say: ({ tid }, group) => strings.commitsUnprepared(group.nodes, nameOf(tid, group)),
    },
    'decisions-differ': {
      name: names.disagreement,
      weight: 'step',
      say: ({ tid, from, own, told }, group) => strings.disagrees(group.nodes, nameOf(tid, group), from, own, told),
    },
  };
}
