/** The words of the skeleton, in every language. */
import type { Language } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { skeletonEnglish } from './en.ts';
import type { SkeletonStrings } from './types.ts';

export const skeletonStrings: { readonly [language in Language]: SkeletonStrings } = { en: skeletonEnglish };

export const skeletonError = errorMaker(skeletonStrings);
