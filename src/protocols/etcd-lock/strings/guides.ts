import { defineStrings } from '#model/language.ts';
import { en } from './en-guides.ts';

export const etcdGuideStrings = defineStrings('etcdGuide', en);
