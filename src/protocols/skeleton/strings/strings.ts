/** The words of the skeleton, in every language. */
import type { Language } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { skeletonEnglish, type SkeletonStrings } from './en.ts';

export const skeletonStrings: { readonly [language in Language]: SkeletonStrings } = { en: skeletonEnglish };

export const skeletonError = errorMaker(skeletonStrings);
