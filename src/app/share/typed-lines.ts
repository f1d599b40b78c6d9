/** Remembers how a plan's lines were typed, unless the lab prints them so and they list no role. */
import type { Choice } from '#model/choice.ts';

/** No link keeps this text. */
export const typedLines = new WeakMap<Choice, string>();
