/** The guides for the lock in a database row. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import { rowGuideStrings } from '#protocols/row-lock/strings/en-guides.ts';

export const rowGuides = defineGuides(rowGuideStrings, {
  'late-packet': {
    question: {
      before: 'staleToken',
      options: { yes: 'note resource-written client=c1', no: 'note stale-token client=c1' },
    },
    stops: {
      writeDelayed: 'note writes-resource c1',
      c1Crashes: 'down c1',
      c2Writes: 'reply c2.1 ok',
      staleToken: 'note stale-token client=c1',
    },
    tasks: {
      ruleOff: { does: 'rule fence-writes off', stops: { updateLost: 'broken NoLostUpdate' } },
    },
    next: { writesFencedOnly: 'row-lock/writes-fenced-only' },
  },
  'writes-fenced-only': {
    question: {
      before: 'c1Writes',
      options: { yes: 'note resource-written client=c1', no: 'note stale-token client=c1' },
    },
    stops: {
      c1Paused: 'does pause c1',
      c2Works: 'note works c2',
      c1Writes: 'note resource-written client=c1',
      updateLost: 'broken NoLostUpdate',
    },
    tasks: {
      ruleOn: { does: 'rule fence-reads on', stops: { staleToken: 'note stale-token client=c1' } },
    },
    next: { forgottenToken: 'row-lock/forgotten-token' },
  },
  'late-starter': {
    question: {
      before: 'c2Refused',
      options: { yes: 'note resource-written client=c2', no: 'note other-owner client=c2' },
    },
    stops: {
      c1Paused: 'does pause c1',
      c2Works: 'note works c2',
      lateRead: 'note resource-read client=c1',
      c2Refused: 'note other-owner client=c2',
    },
    tasks: {
      useTokens: {
        does: 'set protection token',
        stops: {
          staleToken: 'note stale-token client=c1',
          c2Writes: 'reply c2.1 ok',
        },
      },
    },
    next: { lookThenWrite: 'row-lock/look-then-write' },
  },
  'look-then-write': {
    question: { before: 'rowTaken', options: { firstOnly: 'else', both: 'broken OneHolder' } },
    stops: {
      rowSelected: 'note row-selected client=c2',
      rowTaken: 'note row-taken client=c1',
      twoHolders: 'broken OneHolder',
    },
    tasks: { ruleOn: { does: 'rule conditional-take on', stops: { rowBusy: 'note row-busy client=c2' } } },
    next: { skewedClock: 'row-lock/skewed-clock' },
  },
  'work-outlasts-lease': {
    question: { before: 'c2HasLock', options: { yes: 'note has-lock c2', no: 'note resource-written client=c1' } },
    stops: {
      c1Works: 'note works c1',
      leaseEnds: 'note ignores-loss c1',
      c2HasLock: 'note has-lock c2',
      writeRefused: 'note stale-token client=c1',
    },
    tasks: {
      renew: {
        does: 'set renewEvery 300',
        stops: { c1Writes: 'note resource-written client=c1' },
      },
    },
    next: { latePacket: 'row-lock/late-packet' },
  },
  'skewed-clock': {
    question: { before: 'stampPassed', options: { waits: 'else', takesLock: 'broken EndsRightly' } },
    stops: {
      clockAhead: 'does clock c2 jump 2000ms',
      c1HasLock: 'note has-lock c1',
      stampPassed: 'note stamp-passed c2',
      c2TakesRow: 'broken EndsRightly',
    },
    tasks: { ruleOn: { does: 'rule relative-lease on', stops: { watchesVersion: 'note watches-version c2' } } },
    next: { oldTermRenews: 'row-lock/old-term-renews' },
  },
});
