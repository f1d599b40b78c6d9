import { defineStrings } from '#model/language.ts';
import { en } from './en.ts';

export const chunksStrings = defineStrings('chunks', en);
