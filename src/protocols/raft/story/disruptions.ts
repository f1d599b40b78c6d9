/** Concludes a run in which leaders keep being deposed, for example by a removed server (§4.2.3). */
import type { AskedQuestion, EndOfRun, Statement, Summary } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Moment } from '#model/world.ts';
import { isVoter, mayCampaign } from '#protocols/raft/node/configuration.ts';
import { numberSetting } from '#protocols/raft/node/settings.ts';
import type { Durable, Message, State } from '#protocols/raft/node/state.ts';
import { raftConclusionStrings } from '#protocols/raft/strings/en-conclusion.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { memoryOf, type RaftMoment } from '#protocols/raft/verify/records.ts';
import { depositionsIn, endsOfShortTerms, isRecurring } from '#protocols/shared/kit/story/depositions.ts';
import { deposerAt, MOST_DEPOSED } from './elections.ts';

export function withDisruptions<S extends Summary>(
  summary: S,
  { moments, world, observed, background }: EndOfRun<State, Message, Durable, RaftObserved>,
  language: Language,
): S {
  const strings = raftConclusionStrings[language];
  const depositions = depositionsIn(moments, 'newer-term', 'leader');
  const last = depositions.at(-1);
  if (last === undefined) return summary;
  const isDisruptive = (id: NodeId): boolean => {
    const state = memoryOf(world.nodes[id]);
    const { config } = observed.configs.at(-1)!;
    // A server that a forced cluster has left behind is still a voter in the old one.
    return state !== null && mayCampaign(state) && !isVoter(config, id) && config.expelled?.includes(id) !== true;
  };
  // A voter may have deposed the last leader in the elections that a removed server set off.
  const recent = depositions.slice(-MOST_DEPOSED.byRemoved).map(deposerAt);
  const node = contactsOf(world, last.node!, recent).findLast(isDisruptive) ?? deposerAt(last);
  const lead = (statement: Statement): S => ({
    ...summary,
    statements: [statement, ...summary.statements],
    answer: ({ asksAbout }: AskedQuestion) => (asksAbout === undefined ? statement : null),
  });
  if (isDisruptive(node))
    return {
      ...lead({ rank: 'blocked', text: strings.disrupts(node), sequel: strings.remedy(node) }),
      suggestions: [
        { kind: 'crash', node, question: { id: 'endDisruption', text: strings.endDisruption } },
        ...(summary.suggestions ?? []),
      ],
    };
  const leaderBefore = (end: Moment) => memoryOf(moments[end.world.seq - 1]!.world.nodes[end.node!])!;
  const unwilling = depositions.filter((end) => leaderBefore(end).leading?.transfer == null);
  const short = endsOfShortTerms(
    moments,
    unwilling,
    'leader',
    numberSetting(leaderBefore(last).env, 'electionTimeout'),
  );
  if (isRecurring(short, MOST_DEPOSED.byVoter, world.now))
    return lead({ rank: 'blocked', text: strings.unstable(short.length) });
  // Under traffic, that round is long past, and the turning point tells only how the election went.
  if (depositions.length === 1 && background.size > 0 && isForcedByReturn(moments, last, node))
    return { ...summary, statements: [...summary.statements, { rank: 'state', text: strings.forcedElection(node) }] };
  if (short.length < 2) return summary;
  return {
    ...summary,
    statements: [...summary.statements, { rank: 'state', text: strings.wasUnstable(short.length) }],
  };
}

/** Whether `node` is still campaigning since a time when it could not reach the leader that it has now deposed. */
function isForcedByReturn(moments: readonly RaftMoment[], deposition: Moment, node: NodeId): boolean {
  const earlier = moments.slice(0, deposition.world.seq);
  const start = earlier[earlier.findLastIndex(({ world }) => memoryOf(world.nodes[node])?.role !== 'candidate') + 1];
  if (start === undefined || start.world.nodes[deposition.node!]!.status !== 'up') return false;
  return contactsOf(start.world, node, [deposition.node!]).length === 0;
}
