/** The questions, stops and tasks of the lessons on Raft's elections and its log. */
import type { GuideScripts } from '#model/story/guide-script.ts';
import type { raftTexts } from './strings/en-guides-raft.ts';

type Scripts = GuideScripts<typeof raftTexts>;

/** `index` is that of the write, and `firstThree` are the servers whose copies commit it. */
function majorityScript(index: number, firstThree: readonly string[]): Scripts['majority'] {
  return {
    question: {
      before: 'committed',
      options: {
        one: `note committed n1 index=${index} holders=["n1"]`,
        three: `note committed n1 index=${index} holders=${JSON.stringify(firstThree)}`,
        allFive: `note committed n1 index=${index} holders=["n1","n2","n3","n4","n5"]`,
      },
      rightWith: { one: 'servers 1; without slow' },
    },
    stops: {
      proposed: `note proposed n1 index=${index}`,
      committed: `note committed n1 index=${index}`,
      acknowledged: 'reply c1.1 ok',
    },
    tasks: { crashTwo: { does: 'crash n4; crash n5; request c1>n1 put z 9', stops: { writeDone: 'reply c1.2 ok' } } },
  };
}

/** `stalls` is the event that shows that the third write cannot commit. */
function clusterSizeScript(stalls: string): Scripts['cluster-size'] {
  return {
    question: {
      before: 'oneDown',
      options: { one: stalls, two: 'reply c1.3 ok', three: 'reply c1.4 ok' },
      rightWith: { two: 'servers 5', three: 'servers 7' },
    },
    stops: {
      allUp: 'reply c1.1 ok',
      oneDown: 'reply c1.2 ok',
      twoDown: stalls,
    },
    tasks: {
      ruleOff: {
        does: 'rule majority-quorum off; without fire; without crash; without request; at 1 partition n1,n2,c1 | n3,n4',
        stops: {
          firstLeader: 'leads',
          secondLeader: 'broken ElectionSafety',
        },
      },
    },
  };
}

/** `index` is that of the write during the partition, and `retry` is the operation that repeats it. */
function minorityEntryScript(index: number, retry: string): Scripts['minority-entry'] {
  return {
    question: {
      before: 'logTruncated',
      options: {
        committed: `note committed index=${index} term=1`,
        deleted: `note log-truncated n1 index=${index}`,
        staysUncommitted: 'else',
      },
      rightWith: { committed: 'without partition; at 600 partition n1,n2,n3,c1 | n4,n5,c2' },
    },
    stops: {
      partition: 'cut n1>n3',
      proposed: `note proposed n1 index=${index}`,
      majorityWrites: 'reply c2.1 ok',
      logTruncated: 'note log-truncated n1',
      retryCommitted: `reply ${retry} ok`,
    },
    tasks: {},
  };
}

/** In the runs that older links contain, session entries precede the writes, and a leader without a majority steps down. */
export const originalRaftScripts = {
  majority: majorityScript(3, ['n1', 'n2', 'n4']),
  'cluster-size': clusterSizeScript('note steps-down-no-quorum n1 heard=["n1","n2"]'),
  'minority-entry': minorityEntryScript(5, 'c1.2'),
};

export const raftScripts: Scripts = {
  election: {
    question: {
      before: 'timerExpires',
      options: { n1: 'leads n1', n2: 'leads n2', n3: 'leads n3', n4: 'leads n4', n5: 'leads n5' },
      rightWith: {
        n1: 'at 20 fire n1 election',
        n2: 'at 20 fire n2 election',
        n3: 'at 20 fire n3 election',
        n4: 'at 20 fire n4 election',
        n5: 'at 20 fire n5 election',
      },
    },
    stops: {
      serversStart: 'up c1',
      timerExpires: 'note asks-for-votes',
      electionWon: 'note election-won',
      timerReset: 'note append-accepted',
    },
    tasks: {},
  },
  majority: majorityScript(2, ['n1', 'n2', 'n3']),
  'why-majority': {
    question: { before: 'twoLeaders', options: { largerSide: 'else', both: 'reply c1.1 ok' } },
    stops: {
      split: 'cut n1>n3',
      twoLeaders: 'broken ElectionSafety',
      c2Writes: 'reply c2.1 ok',
      c1Writes: 'reply c1.1 ok',
    },
    tasks: {
      ruleOn: {
        does: 'rule majority-quorum on',
        stops: { oneLeader: 'leads n5', oneWrite: 'note client-pauses c1' },
      },
      moveServer: {
        does: 'heal; partition n1,n2,n3,c1 | n4,n5,c2',
        stops: { shared: { when: 'leads n3', marks: 'n3' } },
      },
    },
  },
  'cluster-size': clusterSizeScript('note client-no-answer c1 seq=3'),
  'paused-leader': {
    question: {
      before: 'electionWon',
      options: { no: 'else', laterTerm: 'note election-won term=2', sameTerm: 'broken ElectionSafety' },
    },
    stops: {
      leaderPaused: 'does pause n1',
      electionWon: 'note election-won term=2',
    },
    tasks: { resume: { does: 'resume n1', stops: { heartbeatRefused: 'note append-refused-old-term from=n1' } } },
  },
  'minority-entry': minorityEntryScript(3, 'c1.3'),
  'figure-7': {
    question: {
      before: 'n7Refused',
      options: { n7: 'leads n7', n2: 'leads n2', n5: 'leads n5' },
      rightWith: { n7: 'rule up-to-date off', n5: 'without fire n2' },
    },
    stops: {
      leaderCrashes: 'down n1',
      n7Refused: 'note vote-refused-log-behind n3 candidate=n7',
      n2Refused: 'note vote-refused-log-behind n5 candidate=n2',
      n2Leads: 'leads n2',
    },
    tasks: {
      n5First: {
        does: 'without fire; at 20 fire n5 election',
        stops: {
          n5Leads: 'leads n5',
          committed: 'note committed n5',
        },
      },
    },
  },
  'figure-8': {
    question: {
      before: 'commitWaits',
      options: { no: 'else', yes: 'note log-truncated n2 index=2' },
      rightWith: { no: { changes: 'rule noop-at-start on', when: 'note vote-refused-log-behind n3' } },
    },
    stops: {
      n1Leads: 'leads n1',
      thirdCopy: 'note append-accepted n3 matchIndex=2',
      commitWaits: 'note commit-waits-for-own-term n1',
      n5Restarts: 'up n5',
      n5Leads: 'leads n5',
      entryReplaced: 'note log-truncated n2',
    },
    tasks: {
      ruleOff: {
        does: 'rule current-term-commit off',
        stops: {
          committedOldTerm: 'note committed-old-term n1',
          entryLost: 'broken LeaderCompleteness',
        },
      },
    },
  },
  'forced-write': {
    question: {
      before: 'acknowledged',
      options: { yes: 'else', no: 'broken LeaderCompleteness' },
      rightWith: { yes: { changes: 'rule fsync-before-ack on', when: 'leads n2' } },
    },
    tasks: {
      ruleOn: {
        does: 'rule fsync-before-ack on',
        stops: {
          acknowledged: 'reply c1.1 ok',
          n2Leads: 'leads n2',
        },
      },
    },
  },
  'duplicate-request': {
    question: {
      before: 'loggedTwice',
      options: { twice: 'reply c1.3 ok aa', once: 'reply c1.3 ok a', noValue: 'reply c1.3 ok null' },
      rightWith: { twice: 'rule session-table off' },
    },
    stops: {
      requestDuplicated: 'asks c1.2',
      loggedTwice: 'note proposed n1 index=5',
      duplicateSkipped: 'note duplicate-skipped n1',
      c1Reads: 'reply c1.3 ok a',
    },
    tasks: {
      ruleOff: {
        does: 'rule session-table off',
        stops: {
          executedTwice: 'broken ExactlyOnce',
          c1Reads: 'reply c1.3 ok aa',
        },
      },
    },
  },
  membership: {
    question: { before: 'n1Removed', options: { no: 'else', yes: 'broken LeaderCompleteness' } },
  },
};
