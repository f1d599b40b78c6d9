/** Raft's questions: `lost 2@3` and `committed 2@3` (index 2, term 3), and `leader n2`. */
import type { NodeId } from '#model/protocol.ts';
import { defineQuestioner, type CellStatus, type Question } from '#model/question.ts';
import { EMPTY_LOG, entryAt, placeholderCommand } from '#protocols/raft/node/log.ts';
import type { RaftRule } from '#protocols/raft/node/rules.ts';
import type { Claims, Durable, Message, State } from '#protocols/raft/node/state.ts';
import { raftAskStrings, type RaftPhrase } from '#protocols/raft/strings/en-ask.ts';
import { conflictWith, rulesOut } from '#protocols/raft/verify/conflicts.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import { latestOf, type RaftMoment, type RaftWorld } from '#protocols/raft/verify/records.ts';
import { factsOf, routeOf } from '#protocols/shared/kit/ask/questions.ts';
import { claimsOf } from '#protocols/shared/kit/verify/claims.ts';
import { doubtAboutForcing, doubtAboutStart, isOutdated, whyNotEntry, whyNotLeader } from './arguments.ts';
import { compare, endOf, type Position } from './log-tree.ts';
import { latest, survey, type RaftSituation, type Survey } from './survey.ts';
import { raftTactics } from './tactics.ts';

type RaftQuestion = Question<State, Message, Durable, RaftPhrase>;

const claimed = claimsOf<Claims>();

export const raftQuestioner = defineQuestioner<State, Message, Durable, RaftObserved, RaftPhrase>({
  strings: raftAskStrings,
  examples: ['lost 2@3', 'committed 2@3', 'leader n2'],
  harmless: [
    'noop-at-start',
    'pre-vote',
    'candidates-answer-pre-votes',
    'pre-vote-heeds-leader',
    'pre-vote-checks-log',
    'pre-vote-for-last-leader',
    'transfer-skips-pre-vote',
    'check-quorum',
    'stickiness',
    'stickiness-across-terms',
    'timer-reset-only-on-grant',
    'timer-for-new-voters',
    'refused-append-counts',
    'read-own-term',
    'read-round',
    'read-own-context',
    'lease-ends-on-transfer',
    'lease-checked-again',
    'session-table',
    'snapshot-sessions',
  ] satisfies RaftRule[],
  at(situation) {
    const { env, observed, past } = situation;
    const known = survey(situation);
    const obstacle: RaftPhrase | null = known === null ? ['changingMembers'] : null;
    const entries = (): readonly Position[] =>
      env.servers
        .flatMap((id) => latest(situation, id).log.entries)
        .sort((a, b) => a.index - b.index || a.term - b.term);
    let decidersOf: ReturnType<typeof indexCommits> | undefined;
    return {
      doubt: doubtAboutForcing(situation) ?? doubtAboutStart(situation),
      list: () => [
        ...new Set(entries().flatMap(({ index, term }) => [`lost ${index}@${term}`, `committed ${index}@${term}`])),
        ...env.servers.map((id) => `leader ${id}`),
      ],
      pose(verb, subject) {
        if (verb === 'leader')
          return env.servers.includes(subject)
            ? { ...aboutLeader(situation, subject), obstacle }
            : { problem: ['noServer', subject, env.servers] };
        const entry = parseEntry(subject);
        if (entry === null) return { problem: ['notAnEntry', subject] };
        const { base } = latest({ env, world: situation.start }, env.self).log;
        if (entry.index <= base) return { problem: ['inPrefix', base] };
        if (isCommitted(entry, observed) || past().findLast(({ world }) => existsIn(world, entry))) {
          decidersOf ??= indexCommits(past());
          return { ...aboutEntry(situation, known, entry, verb === 'lost'), obstacle, deciders: decidersOf(entry) };
        }
        const terms = entries().flatMap(({ index, term }) => (index === entry.index ? [term] : []));
        return { problem: ['noEntry', entry, [...new Set(terms)]] };
      },
      statusOf(subject): CellStatus {
        const entry = parseEntry(subject);
        if (entry === null) return 'open';
        if (isCommitted(entry, observed)) return 'committed';
        if (conflictWith(entry, observed) !== null) return 'lost';
        const proof = known && whyNotEntry(known, entry, true);
        return proof === null || proof.needsQuietStart === true ? 'open' : 'safe';
      },
    };
  },
});

function parseEntry(subject: string): Position | null {
  const match = /^(?:entry )?([1-9]\d{0,14})(?: ?@ ?| of term )([1-9]\d{0,14})$/i.exec(
    subject.replace(/,(?=\d{3})/g, ''),
  );
  return match && { index: Number(match[1]), term: Number(match[2]) };
}

function isCommitted(entry: Position, observed: RaftObserved): boolean {
  return entry.index <= observed.committed.length && conflictWith(entry, observed) === null;
}

/** Only the commits of its own index can decide about an entry, unless an earlier index was committed with a higher term. */
function indexCommits(past: readonly RaftMoment[]): (entry: Position) => readonly RaftMoment[] | undefined {
  const commits = past.flatMap((moment) => claimed(moment, 'commits').map((commit) => ({ commit, moment })));
  commits.sort((a, b) => a.commit.index - b.commit.index);
  const highestTermsBefore = new Map<number, number>();
  let highest = 0;
  for (const { commit } of commits) {
    if (!highestTermsBefore.has(commit.index)) highestTermsBefore.set(commit.index, highest);
    highest = Math.max(highest, commit.entryTerm);
  }
  const byIndex = Map.groupBy(commits, ({ commit }) => commit.index);
  return ({ index, term }) =>
    (highestTermsBefore.get(index) ?? Infinity) <= term ? byIndex.get(index)!.map(({ moment }) => moment) : undefined;
}

function existsIn({ nodes, packets }: RaftWorld, entry: Position): boolean {
  const logs = Object.values(nodes).flatMap((record) => latestOf(record)?.log ?? []);
  return (
    logs.some((log) => entryAt(log, entry.index)?.term === entry.term) ||
    packets.some(
      ({ message }) => message.type === 'AppendEntries' && message.entries.some((one) => compare(one, entry) === 0),
    )
  );
}

const logEnd = ({ world }: RaftMoment, node: NodeId): Position => endOf(latestOf(world.nodes[node])?.log ?? EMPTY_LOG);

function receivesEntries(moment: RaftMoment, before: RaftMoment): boolean {
  const isFromLeader = ['AppendEntries', 'InstallSnapshot'].includes(moment.packet!.message.type);
  return isFromLeader && compare(logEnd(moment, moment.node!), logEnd(before, moment.node!)) !== 0;
}

function aboutEntry(situation: RaftSituation, present: Survey | null, entry: Position, isLoss: boolean): RaftQuestion {
  const isConflict = ({ index, entryTerm: term }: Claims['commits']): boolean => rulesOut({ index, term }, entry);
  const decisionIn = (moment: RaftMoment): Claims['commits'] | undefined =>
    claimed(moment, 'commits').findLast((commit) => commit.index === entry.index || isConflict(commit));
  return {
    text: ['canEntry', entry, isLoss],
    outcome(moment) {
      const commit = decisionIn(moment);
      return commit === undefined ? null : isConflict(commit) === isLoss;
    },
    recall: ({ node, world }, outcome) => [outcome === isLoss ? 'wasLost' : 'wasCommitted', node!, world.now],
    whyNot(world) {
      // A survey reads every log, so repeating it for each entry's question would take quadratic time.
      const known = world === situation.world ? present : survey({ ...situation, world });
      return known && whyNotEntry(known, entry, isLoss);
    },
    describe(moments) {
      const [route, last] = [routeOf(moments, receivesEntries), moments.at(-1)!];
      const { index, value, entryTerm: term } = decisionIn(last)!;
      const command = value === placeholderCommand(index, term) ? null : value;
      const { entryTerm } = claimed(last, 'commits').at(-1)!;
      return {
        summary: isLoss
          ? ['displaces', route, { index, term }, command, index === entry.index]
          : ['commits', route, entryTerm === entry.term ? null : entryTerm],
        actor: route.node,
        closing: ['entryNow', entry, isLoss],
      };
    },
    tactics: raftTactics(situation.env, (log) => (entryAt(log, entry.index)?.term === entry.term) !== isLoss),
  };
}

function aboutLeader(situation: RaftSituation, node: NodeId): RaftQuestion {
  return {
    text: ['canLead', node],
    outcome: (moment) => (factsOf(moment, 'leads').length > 0 ? moment.node === node : null),
    whyNot(world) {
      const known = survey({ ...situation, world });
      return known && whyNotLeader(known, node);
    },
    describe(moments) {
      const route = routeOf(moments, receivesEntries);
      const votes = moments
        .at(-1)!
        .effects.flatMap((effect) =>
          effect.type === 'note' && effect.note === 'election-won' ? (effect.with['votes'] as readonly NodeId[]) : [],
        );
      const known = survey(situation);
      const summary: RaftPhrase =
        route.catchUp !== null && known !== null && isOutdated(known, node)
          ? ['winsLater', route, votes, logEnd(moments[route.catchUp.at]!, node).index]
          : ['wins', route, votes];
      return { summary, actor: node, closing: ['leaderNow', node] };
    },
    tactics: raftTactics(situation.env, (_, id) => id === node),
  };
}
