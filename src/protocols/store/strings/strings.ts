import { defineStrings } from '#model/language.ts';
import { storeEnglish } from './en.ts';

export const storeStrings = defineStrings('store', storeEnglish);
