/** Error messages for commands, settings and initial disks. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/shared/kit/strings/errors.ts';
import { errorsEnglish } from './en-errors.ts';

export const shardedErrorStrings = defineStrings('shardedError', errorsEnglish);

export const inputError = errorMaker(shardedErrorStrings);
