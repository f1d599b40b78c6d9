/** The guides for Chubby. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { chubbyGuideStrings } from '#protocols/chubby/strings/en-guides.ts';

/** The first stops of both scenarios in which the cell loses its majority. */
const OUTAGE = {
  fileCached: 'note file-received c1',
  majorityCrashes: 'down n3',
  inJeopardy: 'note in-jeopardy c1',
};

export const chubbyGuides = defineGuides(chubbyGuideStrings, {
  'handles-after-fail-over': {
    question: {
      before: 'sessionEnds',
      options: {
        withSession: { comes: 'note ephemeral-deleted', between: [0, 3000] },
        later: 'note ephemeral-deleted',
        never: 'else',
      },
    },
    stops: {
      filesOpen: 'reply c2.1 ok',
      c2Crashes: 'down c2',
      handleRecreated: 'note handle-recreated file=e',
      sessionEnds: 'note ends-session',
      oldHandleUsed: 'note handle-recreated file=x',
      ephemeralDeleted: 'note ephemeral-deleted',
    },
    tasks: { noCrash: { does: 'without crash n1', stops: { ephemeralDeleted: 'note ephemeral-deleted n1' } } },
    next: { accessControl: 'chubby/access-control' },
  },
  'jeopardy-and-back': {
    question: { before: 'newMaster', options: { yes: 'note safe-again c1', no: 'note session-expired c1' } },
    stops: {
      ...OUTAGE,
      newMaster: 'note becomes-master sessions=2',
      safeAgain: 'note safe-again c1',
    },
    tasks: { shortGracePeriod: { does: 'set grace 2000', stops: { sessionExpired: 'note session-expired c1' } } },
    next: { jeopardyAndExpired: 'chubby/jeopardy-and-expired' },
  },
  'jeopardy-and-expired': {
    question: { before: 'sessionExpired', options: { yes: 'note safe-again c1', no: 'note session-expired c1' } },
    stops: {
      ...OUTAGE,
      sessionExpired: 'note session-expired c1',
      newMaster: 'note becomes-master sessions=2',
      lockDelayed: 'note lock-delayed',
    },
    tasks: { ruleOff: { does: 'rule jeopardy off', stops: { leaseEndIgnored: 'note ignores-lease-end c1' } } },
    next: { delayedRequest: 'chubby/delayed-request' },
  },
  'delayed-request': {
    question: {
      before: 'staleToken',
      options: { accepted: 'note resource-written client=c1', refused: 'note stale-token client=c1' },
    },
    stops: {
      writeDelayed: 'note writes-resource c1',
      c1Crashes: 'down c1',
      lockDelayed: 'note lock-delayed',
      c2Writes: 'reply c2.1 ok',
      staleToken: 'note stale-token client=c1',
    },
    tasks: { ruleOff: { does: 'rule fence-writes off', stops: { updateLost: 'broken NoLostUpdate' } } },
    next: { sleepingCache: 'chubby/sleeping-cache' },
  },
  'sleeping-cache': {
    question: {
      before: 'writeWaits',
      options: {
        atOnce: { comes: 'reply c1.2 ok', between: [0, 1100] },
        afterLease: { comes: 'reply c1.2 ok', between: [1100, 2399] },
        afterPause: 'reply c1.2 ok',
      },
    },
    stops: {
      cacheHit: 'note cache-hit c2',
      c2Paused: 'does pause c2',
      c1Writes: 'asks c1.2',
      writeWaits: 'note write-waits',
      writeDone: 'reply c1.2 ok',
      c2Reads: 'reply c2.3 ok b',
    },
    tasks: { ruleOff: { does: 'rule invalidate-before-write off', stops: { staleCache: 'broken CacheTrue' } } },
    next: { oldMaster: 'chubby/old-master' },
  },
  'old-master': {
    question: {
      before: 'twoMasters',
      options: { oldValue: 'reply c2.1 ok a', newValue: 'reply c2.1 ok b', noAnswer: 'else' },
    },
    stops: {
      n1Paused: 'does pause n1',
      newMaster: 'note becomes-master sessions=2',
      c1Writes: 'reply c1.2 ok',
      twoMasters: 'broken OneMaster',
      staleRead: 'reply c2.1 ok a',
    },
    tasks: { ruleOn: { does: 'rule master-lease on', stops: { masterLeaseOver: 'note master-lease-over n1' } } },
    next: { oldPacket: 'chubby/old-packet' },
  },
});
