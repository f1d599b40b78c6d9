import { defineStrings } from '#model/language.ts';
import { trailEnglish } from './en.ts';

export const trailStrings = defineStrings('trail', trailEnglish);
