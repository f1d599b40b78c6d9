/** Every running server accepts writes, so a fault decides only whether they reach the others. */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { contactsOf, runningAmong } from '#model/reach.ts';
import type { Prediction } from '#model/story/story.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { conflictStrings } from '#protocols/multi-primary/strings/en-conclusion.ts';
import { unreachedServers } from '#protocols/shared/client/story/outlook.ts';
import type { WriteExpectation } from '#protocols/shared/client/story/writable.ts';

/** The running servers with which this one exchanges updates, directly or through others. */
export function sideOf(world: World, { servers }: Scenario, node: NodeId): readonly NodeId[] {
  const side = new Set([node]);
  for (const member of side) for (const other of contactsOf(world, member, servers)) side.add(other);
  return [...side];
}

export function multiPrimaryOutlook(
  world: World,
  scenario: Scenario,
  language: Language,
): readonly Prediction<WriteExpectation>[] {
  const strings = conflictStrings[language];
  const nodes = runningAmong(world, scenario.servers);
  if (nodes.length === 0) return [{ text: strings.noneRunning, isHalt: true, expects: { kind: 'unwritable' } }];
  const isSplit = sideOf(world, scenario, nodes[0]!).length < nodes.length;
  return [
    { text: isSplit ? strings.split : strings.accept(nodes), isProgress: true, expects: { kind: 'writable', nodes } },
    ...unreachedServers(world, scenario, language),
  ];
}
