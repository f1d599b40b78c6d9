/** Terms on the labels of Redlock, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';
import { redisGlossaryEnglish } from '#protocols/redis/strings/glossary.ts';

const en = glossary({
  ...redisGlossaryEnglish,
  'grant, grants':
    'The time for which a client was promised a lock: from its acquisition until it unlocks or the TTL has truly passed. No master knows it.',
  'holder, holders': 'A client that has acquired a lock, has not unlocked it, and whose TTL has not truly passed.',
  'majority, majorities': 'More than half of the masters: 3 of 5. Any two majorities share a master.',
  'split vote': 'Several clients each get the key on some masters, and none on a majority.',
  '[silent]': 'A master that has restarted answers nobody for one TTL, because it may have lost keys.',
});

export const redlockGlossary = defineStrings('redlockGlossary', en);
