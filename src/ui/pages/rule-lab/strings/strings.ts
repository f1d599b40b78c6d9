import { defineStrings } from '#model/language.ts';
import { en } from './en.ts';

export const ruleLabStrings = defineStrings('ruleLab', en);
