/** What a lock service must say of itself; what all share, and what its log says, is added to it. */
import type { ProtocolVocabulary, StringsOf } from '#protocols/kit/strings/protocol-strings.ts';

export type ServiceStrings<A extends ProtocolVocabulary> = Omit<
  StringsOf<A>,
  'client' | 'epoch' | 'epochText' | 'slotText'
>;
