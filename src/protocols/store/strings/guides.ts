import { defineStrings } from '#model/language.ts';
import { en } from './en-guides.ts';

export const storeGuideStrings = defineStrings('storeGuides', en);
