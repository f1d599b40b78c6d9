/** What a lock service must say of itself; what all share, and what its log says, is added to it. */
import type { CatalogueTerms, WordsOf } from '#protocols/kit/strings/protocol-strings.ts';

export type ServiceWords<A extends CatalogueTerms> = Omit<WordsOf<A>, 'client' | 'epoch' | 'epochText' | 'slotText'>;
