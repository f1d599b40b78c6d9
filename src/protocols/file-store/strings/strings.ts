import { defineStrings } from '#model/language.ts';
import { fileStoreEnglish } from './en.ts';

export const fileStoreStrings = defineStrings('fileStore', fileStoreEnglish);
