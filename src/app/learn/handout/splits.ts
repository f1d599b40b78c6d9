/**
 * The handout "What happens when the network splits?". It is a scenario file with remarks, as a user could write it, so it
 * runs the current code. `splits.test.ts` checks each remark against its run.
 */
import type { Language } from '#model/language.ts';
import { splitStrings } from './strings/en.ts';

/** The format in which the plans and settings below are written. */
const FORMAT = 15;
const SPLIT = 'partition n4,n5,c1 | n1,n2,n3,c2';

type Remarks = typeof splitStrings.en.remarks;

interface SplitRun<Remark extends PropertyKey> {
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  readonly plan: readonly string[];
  /** The moment of each remark, in the order of the run. */
  readonly moments: Readonly<Record<Remark, string>>;
}

/** The settings leave out what the remarks do not need, such as pre-votes, sessions, retries and gossip. */
export const SPLIT_RUNS: { readonly [Protocol in keyof Remarks]: SplitRun<keyof Remarks[Protocol]> } = {
  raft: {
    settings: {
      electionTimeout: 400,
      heartbeat: 150,
      preVote: false,
      checkQuorum: false,
      sessions: false,
      retryAfter: 3000,
    },
    plan: [
      '20ms fire n5 election',
      `300ms ${SPLIT}`,
      '350ms request c1>n5 put x 1',
      '550ms fire n1 election',
      '700ms request c2>n1 put x 2',
      '1000ms heal',
    ],
    moments: { start: 'start', minority: '370ms', leaders: '570ms', end: 'end' },
  },
  paxos: {
    settings: { learning: 'via-proposer', phaseTimeout: 600, queryEvery: 2000, retryAfter: 3000 },
    plan: [`20ms ${SPLIT}`, '50ms request c1>n5 propose tea', '200ms request c2>n1 propose coffee', '500ms heal'],
    moments: { start: 'start', minority: '80ms', chosen: '250ms', end: 'end' },
  },
  zab: {
    settings: { retryAfter: 3000 },
    plan: [`400ms ${SPLIT}`, '450ms request c1>n5 put x 1', '1900ms request c2>n3 put x 2', '2200ms heal'],
    moments: { minority: '485ms', stepDown: '1420ms', synchronised: '1600ms', end: 'end' },
  },
  'two-phase': {
    settings: {},
    plan: [
      `20ms ${SPLIT}`,
      '50ms request c2>n1 put x 1; put z 1',
      '800ms request c2>n1 put x 2; put y 2',
      '1000ms heal',
      '1100ms request c2>n1 put x 3; put z 3',
    ],
    moments: { start: 'start', aborted: '670ms', oneSide: '860ms', end: 'end' },
  },
  ring: {
    settings: { tokens: 1, positions: 'n1:0 n4:78 n2:133 n5:238 n3:284', syncEvery: 1000, gossipEvery: 5000 },
    plan: [
      `20ms ${SPLIT}`,
      '50ms request c1>n5 put x 1',
      '500ms request c2>n1 put x 2',
      '1000ms heal',
      '1500ms request c1>n5 get x',
    ],
    moments: { start: 'start', minority: '190ms', majority: '560ms', end: 'end' },
  },
};

/** The text of the handout's file. */
export function splitsFile(language: Language): string {
  const { title, remarks } = splitStrings[language];
  const [first, ...next] = Object.entries(SPLIT_RUNS).map(([protocol, { settings, plan, moments }]) => {
    const texts: Readonly<Record<string, string>> = remarks[protocol as keyof Remarks];
    return {
      consensusLab: FORMAT,
      protocol,
      servers: 5,
      clients: 2,
      network: { latency: '10-10ms' },
      settings,
      plan,
      remarks: Object.entries(moments).map(([name, moment]) => `${moment}: ${texts[name]}`),
    };
  });
  return JSON.stringify({ ...first, title, next });
}
