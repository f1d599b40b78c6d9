import { defineStrings } from '#model/language.ts';
import { en } from './en.ts';

export const storePageStrings = defineStrings('storePage', en);
