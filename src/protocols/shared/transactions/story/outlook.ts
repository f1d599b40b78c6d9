/** Whether a new transaction can commit. The answer is the same for two-phase and three-phase commit. */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { unreachedServers } from '#protocols/shared/client/story/outlook.ts';
import { transactionStoryStrings } from '#protocols/shared/transactions/strings/en-story.ts';

export type NewTransactionExpectation =
  /** No new transaction that involves one of these servers commits. */
  | { readonly kind: 'no-transaction'; readonly nodes: readonly NodeId[] }
  /** A new transaction that involves every participant commits. */
  | { readonly kind: 'transaction' };

/** `isReliable` is false if messages may be lost or too slow for the timeouts, or if old locks may stay. */
export function newTransactionOutlook(
  world: World,
  scenario: Scenario,
  coordinator: NodeId,
  participants: readonly NodeId[],
  isReliable: boolean,
  language: Language,
): readonly Prediction<NewTransactionExpectation>[] {
  const strings = transactionStoryStrings[language];
  if (world.nodes[coordinator]!.status !== 'up')
    return [
      {
        text: strings.noCoordinator(coordinator),
        isHalt: true,
        expects: { kind: 'no-transaction', nodes: participants },
      },
    ];
  const contacts = contactsOf(world, coordinator, participants);
  const away = participants.filter((node) => !contacts.includes(node));
  if (away.length > 0)
    return [
      {
        text: strings.needsAll(away),
        isHalt: contacts.length === 0,
        isProgress: isReliable && contacts.length > 0,
        expects: { kind: 'no-transaction', nodes: away },
      },
    ];
  if (!isReliable) return [];
  return [
    { text: strings.canCommit(coordinator), isProgress: true, expects: { kind: 'transaction' } },
    ...unreachedServers(world, scenario, language),
  ];
}

/** Gives the sentences about open transactions the flags of the outlook for a new one, which they replace. */
export function withFlagsOf<X>(next: readonly Prediction[], open: readonly Prediction<X>[]): readonly Prediction<X>[] {
  const { isHalt = false, isProgress = false } = next[0] ?? {};
  return open.map((one) => ({ ...one, isHalt, isProgress }));
}
