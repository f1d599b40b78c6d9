/** The guides of the scenarios that every lock service has. */
import type { Guide, Guides, Question } from '#model/guide.ts';
import type { Language } from '#model/language.ts';
import { withRule } from '#protocols/kit/strings/guides.ts';
import type { CommonScenario } from '#protocols/locks/scenarios/scenarios.ts';

const TABLE = { text: 'All lock services under the same faults', opens: '#locks' };

const WRITTEN = 'note resource-written client=c1';

const lateWrite = (refused: string): Question => ({
  before: 3,
  ask: 'c1 is about to wake up. What becomes of its update?',
  options: [
    { say: 'It erases the update of c2', comes: WRITTEN },
    { say: 'The resource refuses it', comes: refused },
    { say: 'c1 notices in time, and does not write', comes: 'else' },
  ],
});

const UNTIL_IT_WAKES: Guide['stops'] = [
  { when: 'does pause c1', say: 'c1 has the lock and has read the list. A garbage collection pauses it.', within: 3 },
  { when: 'note has-lock c2', say: 'Its lease runs out, and c2 gets the lock. Both believe in it.', within: 3 },
  { when: 'reply c2.1 ok', say: 'c2 has added its name to the list.', within: 2 },
  { when: 'note writes-resource c1', say: 'c1 wakes up and sends its list, without c2.', within: 2 },
];

const twoClients = (service: string): Guide => ({
  stops: [
    { when: 'note asks-for-lock c1', say: 'c1 wants to add its name to a list, and asks for the lock.', within: 2 },
    { when: 'note asks-for-lock c2', say: 'c1 has the lock, has read the list, and works. c2 has to wait.', within: 3 },
    { when: 'reply c1.1 ok', say: 'c1 has written the list back, and unlocks.', within: 3 },
    { when: 'reply c2.1 ok', say: 'c2 has read what c1 wrote, and added its own name. Nothing is lost.', within: 4 },
  ],
  tasks: [
    {
      ask: 'Let c1 take the lock again.',
      actions: [{ on: null, text: 'Lock x', does: 'request c1 lock x' }],
      solution: 'request c1 lock x',
      stops: [{ when: 'reply c1.2 ok', say: 'c1 has the lock.', within: 4 }],
    },
    {
      ask: 'Crash c1, and let c2 ask for the lock.',
      actions: [{ on: null, text: 'Crash c1, and ask', does: 'crash c1; request c2 cycle x' }],
      solution: 'crash c1; request c2 cycle x',
      stops: [
        {
          when: 'reply c2.2 ok',
          say: 'c2 has got the lock after the lease, although c1 never unlocked.',
          within: 6,
        },
      ],
    },
  ],
  end: {
    saw: ['One client at a time reads and writes, so no update is lost.'],
    next: [{ text: 'The holder is paused', opens: `${service}/paused-holder` }, TABLE],
  },
});

const holderCrashes = (service: string): Guide => ({
  question: {
    before: 2,
    ask: 'c1 will never unlock. Does c2 get the lock?',
    options: [
      { say: 'Yes, at once', comes: 'note has-lock c2', between: [0, 1_000] },
      { say: 'Yes, after a while', comes: 'note has-lock c2' },
      { say: 'Never', comes: 'else' },
    ],
  },
  stops: [
    { when: 'note works c1', say: 'c1 has the lock, and works.', within: 5 },
    { when: 'down c1', say: 'c1 crashes. To the lock service that looks the same as a pause.' },
    { when: 'note has-lock c2', say: 'The lease of c1 has run out, and c2 gets the lock.', within: 5 },
  ],
  tasks: [],
  end: {
    saw: ['A lease frees the lock of a dead holder.', 'It also frees that of a holder that is only slow.'],
    next: [{ text: 'The holder is paused', opens: `${service}/paused-holder` }, TABLE],
  },
});

/** `tokens`: the resource is protected by fencing tokens; else by the owner check. */
function english(service: string, tokens: boolean): { readonly [id in CommonScenario]: Guide } {
  const rule = tokens ? 'fence-writes' : 'owner-check';
  const refused = `note ${tokens ? 'stale-token' : 'other-owner'} client=c1`;
  const refusal = {
    when: refused,
    say: tokens
      ? 'The resource has seen the higher token of c2, and refuses the write.'
      : 'The resource has noted c2 as the owner, and refuses the write.',
  };
  const erased = { when: WRITTEN, say: 'The resource accepts the write. The update of c2 is lost.' };
  return {
    'two-clients': twoClients(service),
    'paused-holder': {
      question: lateWrite(refused),
      stops: [...UNTIL_IT_WAKES, refusal],
      tasks: [
        {
          ask: 'Switch off the check of the resource, and watch again.',
          actions: [{ on: null, text: 'Switch the rule off', does: `rule ${rule} off` }],
          solution: `rule ${rule} off`,
          stops: [{ ...erased, within: 8 }],
        },
      ],
      end: {
        saw: ['A paused client believes in a lock that it has lost.', 'Only the resource can refuse its late write.'],
        next: [{ text: 'The holder crashes', opens: `${service}/holder-crashes` }, TABLE],
      },
    },
    'paused-holder-unprotected': {
      question: lateWrite(refused),
      stops: [...UNTIL_IT_WAKES, erased],
      tasks: [withRule(rule, { ...refusal, within: 8 })],
      end: {
        saw: ['The lock service never had two holders, and an update was lost all the same.'],
        next: [{ text: 'The holder crashes', opens: `${service}/holder-crashes` }, TABLE],
      },
    },
    'holder-crashes': holderCrashes(service),
  };
}

export const commonGuides: { readonly [language in Language]: (service: string, tokens: boolean) => Guides } = {
  en: english,
};
