/** What is wrong with a command or a starting disk, and what would be right. */
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { errorsEnglish } from './en-errors.ts';

export const inputError = errorMaker({ en: errorsEnglish });
