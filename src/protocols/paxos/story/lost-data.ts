/** What a Paxos server loses when its disk is replaced. */
import type { Language } from '#model/language.ts';
import type { Durable } from '#protocols/paxos/node/state.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { lostDataStrings } from '#protocols/shared/kit/strings/en-lost-data.ts';

export function describeLoss(lost: Durable, restored: Durable | null, language: Language): readonly string[] {
  if (lost.kind === 'client' || restored?.kind === 'client') return [];
  const strings = lostDataStrings[language];
  const { promised, vBal, vVal } = lost;
  const hasLostVote = vVal !== null && vBal > (restored?.vBal ?? 0);
  // A vote implies the promise for its own ballot.
  const hasLostPromise = promised > Math.max(restored?.promised ?? 0, hasLostVote ? vBal : 0);
  return [
    ...(hasLostVote ? [strings.value(vVal, ballotLabel(vBal))] : []),
    ...(hasLostPromise ? [strings.promise(ballotLabel(promised))] : []),
  ];
}
