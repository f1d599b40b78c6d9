import { defineStrings } from '#model/language.ts';
import { english } from './en.ts';

export const chubbyStrings = defineStrings('chubby', english);
