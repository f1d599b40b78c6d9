import { defineStrings } from '#model/language.ts';
import { english } from './en.ts';

export const redlockStrings = defineStrings('redlock', english);
