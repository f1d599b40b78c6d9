/** Glossary entries for Redlock. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/shared/kit/strings/glossary.ts';
import { redisGlossaryEnglish } from '#protocols/shared/redis/strings/glossary.ts';

const en = glossary({
  ...redisGlossaryEnglish,
  'grant, [grants]':
    'The period for which a client is entitled to a lock: from acquiring it until it unlocks or the TTL has passed in real time. No master keeps track of it.',
  'holder, holders':
    'A client that has acquired a lock and not released it, as long as the TTL has not passed in real time.',
  'majority, majorities': 'More than half of the masters: 3 of 5. Any two majorities share a master.',
  'split vote': 'Several clients each set the key on some masters, but none gets a majority.',
  '[silent]': 'A restarted master does not serve clients for one TTL, because it may have lost keys.',
});

export const redlockGlossary = defineStrings('redlockGlossary', en);
