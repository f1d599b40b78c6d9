/** The guides for the scenarios that every lock service has. Their texts are in `strings/en-guides.ts`. */
import { defineGuides } from '#model/story/guide-script.ts';
import type { Goal, Guides } from '#model/story/guide.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import { lockGuideStrings } from '#protocols/shared/locks/strings/en-guides.ts';

export type LockService = keyof typeof lockGuideStrings.en.services;

const WRITTEN = 'note resource-written client=c1';

const UNTIL_C1_WAKES = {
  c1Paused: 'does pause c1',
  c2HasLock: 'note has-lock c2',
  c2Writes: 'reply c2.1 ok',
  c1Wakes: 'note writes-resource c1',
};

/** The event at which each service has turned c2 away, or has put it in the queue. */
const C2_WAITS = {
  'redis-lock': 'note try-fails c2',
  redlock: 'note try-fails c2',
  'row-lock': 'note row-busy client=c2',
  'zookeeper-lock': 'note waits-in-line c2',
  'etcd-lock': 'note waits-for-key c2',
  'consul-lock': 'note waits-for-change c2',
  chubby: 'note call-blocked client=c2',
} satisfies Record<LockService, Goal>;

/** The shared texts, in which the first story explains how this service works. */
function textsOf(service: LockService, tokens: boolean, language: Language) {
  const { services, [tokens ? 'fencingTokens' : 'ownerCheck']: shared } = lockGuideStrings[language];
  const [story, { summary, ...stops }] = [shared['two-clients'], services[service]];
  return { ...shared, 'two-clients': { ...story, stops: { ...story.stops, ...stops }, saw: [summary, ...story.saw] } };
}

/** `tokens`: whether fencing tokens protect the resource. Otherwise the owner check does. */
export function commonGuides(service: LockService, tokens: boolean): Localized<Guides> {
  const strings = inEachLanguage((language) => textsOf(service, tokens, language));
  const rule = tokens ? 'fence-writes' : 'owner-check';
  const refused = `note ${tokens ? 'stale-token' : 'other-owner'} client=c1`;
  const lateWrite = { before: 'c1Wakes', options: { erases: WRITTEN, refused, notSent: 'else' } } as const;
  const toPausedHolder = { pausedHolder: `${service}/paused-holder`, locks: '#locks' };
  const toHolderCrashes = { holderCrashes: `${service}/holder-crashes`, locks: '#locks' };
  return defineGuides(strings, {
    'two-clients': {
      stops: {
        c1AsksForLock: 'note asks-for-lock c1',
        c1IsGranted: 'note has-lock c1',
        c2Waits: C2_WAITS[service],
        c1Unlocks: 'reply c1.1 ok',
        c2IsGranted: 'note has-lock c2',
        c2Writes: 'reply c2.1 ok',
      },
      tasks: {
        lockAgain: { does: 'request c1 lock x', stops: { c1HasLock: 'reply c1.2 ok' } },
        crashHolder: {
          does: 'crash c1; request c2 cycle x',
          stops: { c2HasLock: 'reply c2.2 ok' },
        },
      },
      next: toPausedHolder,
    },
    'paused-holder': {
      question: lateWrite,
      stops: { ...UNTIL_C1_WAKES, writeRefused: refused },
      tasks: { ruleOff: { does: `rule ${rule} off`, stops: { updateLost: WRITTEN } } },
      next: toHolderCrashes,
    },
    'paused-holder-unprotected': {
      question: lateWrite,
      stops: { ...UNTIL_C1_WAKES, updateLost: WRITTEN },
      tasks: { ruleOn: { does: `rule ${rule} on`, stops: { writeRefused: refused } } },
      next: toHolderCrashes,
    },
    'holder-crashes': {
      question: {
        before: 'c2HasLock',
        options: {
          atOnce: { comes: 'note has-lock c2', between: [0, 1_000] },
          later: 'note has-lock c2',
          never: 'else',
        },
      },
      stops: {
        c1Works: 'note works c1',
        c1Crashes: 'down c1',
        c2HasLock: 'note has-lock c2',
      },
      next: toPausedHolder,
    },
  });
}
