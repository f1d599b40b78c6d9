/** Error messages for commands and starting disks. They have their own table so that node workers load no other text. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/shared/kit/strings/errors.ts';

export const multiPrimaryErrorStrings = defineStrings('multiPrimaryError', {
  usage: {
    get: 'expected one key, for example get x',
    put: 'expected a key and a value, for example put x 1',
    delete: 'expected one key, for example delete x',
    increment: 'expected a key and an optional amount, for example increment tickets 5',
    decrement: 'expected a key and an optional amount, for example decrement tickets 2',
    add: 'expected a key and an element, for example add cart milk',
    remove: 'expected a key and an element, for example remove cart milk',
  },
  notAnAmount: (word: string, max: number) => `'${word}' is not an amount; use a whole number from 1 to ${max}`,
  tooManyElements: (key: string, most: number) =>
    `the plan uses more than ${most} different elements in the set '${key}'; spread them over several sets`,
  noStartingDisks: 'multi-primary servers start with empty disks; write the initial values with requests in the plan',
});

export const inputError = errorMaker(multiPrimaryErrorStrings);
