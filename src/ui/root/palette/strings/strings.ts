import { defineStrings } from '#model/language.ts';
import { en } from './en.ts';

export const paletteStrings = defineStrings('palette', en);
