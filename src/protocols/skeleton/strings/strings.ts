/** The words of the skeleton, in every language. */
import type { Language } from '#model/language.ts';
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { skeletonEnglish } from './en.ts';
import type { SkeletonWords } from './types.ts';

export const skeletonWords: { readonly [language in Language]: SkeletonWords } = { en: skeletonEnglish };

export const skeletonComplaint = complaintMaker(skeletonWords);
