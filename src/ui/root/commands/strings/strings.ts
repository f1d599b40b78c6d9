import { defineStrings } from '#model/language.ts';
import { en } from './en.ts';

export const commandStrings = defineStrings('commands', en);
