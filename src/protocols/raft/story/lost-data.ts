/** What a Raft server loses when its disk is replaced. */
import type { Language } from '#model/language.ts';
import type { Durable, Entry } from '#protocols/raft/node/state.ts';
import { lastIndex, termAt } from '#protocols/raft/node/log.ts';
import { lostDataStrings } from '#protocols/shared/kit/strings/en-lost-data.ts';

export function describeLoss(lost: Durable, restored: Durable | null, language: Language): readonly string[] {
  if (lost.kind === 'client' || restored?.kind === 'client') return [];
  const strings = lostDataStrings[language];
  const { log, currentTerm, votedFor } = lost;
  const kept = restored === null ? 0 : lastIndex(restored.log);
  const isMissing = ({ index, term }: Entry): boolean => restored === null || termAt(restored.log, index) !== term;
  const first = kept < log.base ? kept + 1 : log.entries.find(isMissing)?.index;
  const hasVote = restored?.currentTerm === currentTerm && restored.votedFor === votedFor;
  return [
    ...(votedFor === null || hasVote ? [] : [strings.vote(votedFor, currentTerm)]),
    ...(first === undefined ? [] : [strings.entries(first, lastIndex(log))]),
  ];
}
