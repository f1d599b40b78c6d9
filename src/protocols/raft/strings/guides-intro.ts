import { defineStrings } from '#model/language.ts';
import { en } from './en-guides-intro.ts';

export const raftIntroStrings = defineStrings('raftIntro', en);
