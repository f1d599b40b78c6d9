/** The user's latest action, for a conclusion that tells what has happened since. */
import { CATEGORY } from '#model/choice.ts';
import type { EndOfRun } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { Operation } from '#model/operation.ts';
import { isLinkOpen } from '#model/reach.ts';
import type { World } from '#model/world.ts';
import { latestActionStrings } from '#protocols/shared/kit/strings/en-latest-action.ts';

/** The user's last request, unless another action has followed it. */
export function latestRequest({ lastRequest, action: [first] }: EndOfRun): Operation | null {
  return lastRequest !== null && lastRequest.invoked.seq >= (first?.world.seq ?? 0) ? lastRequest : null;
}

/** The user must have acted. */
export function nameAction({ action, moments }: EndOfRun, language: Language): string {
  const strings = latestActionStrings[language];
  const { choice, world } = action[0]!;
  if (choice === null) return strings.other;
  const category = CATEGORY[choice.type];
  if (category === 'repair' && action.length > 1) return strings.repair;
  if (choice.type === 'request') return strings.command(choice.command);
  if (choice.type === 'crash' || choice.type === 'pause' || choice.type === 'restart' || choice.type === 'resume')
    return strings[choice.type](choice.node);
  if (category !== 'fault') return category === 'repair' ? strings.repair : strings.other;
  const nodes = Object.keys(world.nodes);
  const isAlone = (when: World, node: string): boolean =>
    nodes.every((other) => other === node || !isLinkOpen(when, node, other));
  const isolated = nodes.filter((node) => isAlone(world, node) && !isAlone(moments[world.seq - 1]!.world, node));
  return isolated.length === 1 ? strings.isolate(isolated[0]!) : strings.fault;
}
