import { synonyms } from './en-synonyms.ts';
import type { PaletteStrings } from './types.ts';

export const en: PaletteStrings = {
  title: 'Find anything',
  placeholder: 'stale read, crash n2, 500ms cut n1>n2 …',
  empty: 'Nothing found. Try another word for it.',
  coming: 'Other protocols are being loaded …',
  failed: 'Some protocols could not be loaded.',
  again: 'Try again',
  kinds: {
    protocol: 'Protocol',
    scenario: 'Scenario',
    rule: 'Rule',
    law: 'Law',
    setting: 'Setting',
    lesson: 'Lesson',
    challenge: 'Challenge',
    claim: 'Common claim',
  },
  now: (line) => `Do now: ${line}`,
  at: (time, line) => `Do at ${time} ms: ${line}`,
  fillers:
    'a an and are can do does for from how i if in is it its my of on or that the there to what when why with'.split(
      ' ',
    ),
  synonyms,
};
