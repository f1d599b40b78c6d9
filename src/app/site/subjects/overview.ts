/** The home page's overview of the four protocols. */
export const OVERVIEW_ADDRESS = '#/subjects?overview';

export const OVERVIEW_PROTOCOLS = ['raft', 'paxos', 'zab', 'two-phase'] as const;
export const OVERVIEW_TOPICS = ['agreement', 'leader', 'crash', 'split'] as const;

export type OverviewTopic = (typeof OVERVIEW_TOPICS)[number];
export type OverviewProtocol = (typeof OVERVIEW_PROTOCOLS)[number];
export type OverviewCells<T, Topic extends OverviewTopic = OverviewTopic> = Record<OverviewProtocol, Record<Topic, T>>;
export type ScenarioTopic = Exclude<OverviewTopic, 'split'>;

/** The scenario that shows each answer. The answers about a split are shown by a handout. */
export const OVERVIEW_SCENARIOS: OverviewCells<string, ScenarioTopic> = {
  raft: { agreement: 'election-and-write', leader: 'figure-7', crash: 'new-leader' },
  paxos: { agreement: 'choosing-a-value', leader: 'duelling-proposers', crash: 'proposer-crashes' },
  zab: { agreement: 'epoch-and-write', leader: 'surviving-proposal', crash: 'next-epoch' },
  'two-phase': { agreement: 'no-vote', leader: 'all-or-nothing', crash: 'blocked-participants' },
};
