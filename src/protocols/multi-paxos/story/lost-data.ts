/** What a Multi-Paxos server loses when its disk is replaced. */
import type { Language } from '#model/language.ts';
import type { Durable } from '#protocols/multi-paxos/node/state.ts';
import { inSlot, knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { lostDataStrings } from '#protocols/shared/kit/strings/en-lost-data.ts';

export function describeLoss(lost: Durable, restored: Durable | null, language: Language): readonly string[] {
  if (lost.kind === 'client' || restored?.kind === 'client') return [];
  const strings = lostDataStrings[language];
  const { promised, accepted, snapshot } = lost;
  const votes = knownSlots(accepted).filter(
    ([slot, { ballot }]) => restored === null || inSlot(restored.accepted, slot)?.ballot !== ballot,
  );
  return [
    ...(promised > (restored?.promised ?? 0) ? [strings.promise(ballotLabel(promised))] : []),
    ...(snapshot.upTo > (restored?.snapshot.upTo ?? 0) ? [strings.snapshot(snapshot.upTo)] : []),
    ...(votes.length > 0 ? [strings.slots(votes.length)] : []),
  ];
}
