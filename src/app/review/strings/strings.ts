import { defineStrings } from '#model/language.ts';
import { en } from './en.ts';

export const reviewStrings = defineStrings('review', en);
