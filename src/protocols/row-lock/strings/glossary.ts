/** Terms on the labels of a lock row, explained. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/kit/strings/glossary.ts';
import { lockGlossaryEnglish, withoutLogEnglish } from '#protocols/locks/strings/glossary.ts';

const en = glossary({
  ...lockGlossaryEnglish,
  ...withoutLogEnglish,
  '[version]': 'Rises with every change of the row. A waiting client sees by it whether the holder still renews.',
  'lease stamp': 'The end of the lease as a clock reading: of the holder, or of the database if its clock judges.',
});

export const rowGlossary = defineStrings('rowGlossary', en);
