import { CATEGORY } from '#model/choice.ts';
import type { Moment } from '#model/world.ts';
import type { GuidedLayoutStrings } from './strings/en.ts';

/** A short name for an event, for example "n3 elected". Under load, the time says more than which node acted. */
export function momentName(
  { choice, node, effects, world }: Moment,
  { moments: names, steps }: GuidedLayoutStrings,
  isUnderLoad = false,
  leaderLabel = names.leads,
): string {
  if (choice === null) return steps.start;
  const { type } = choice;
  if (type === 'restart' && world.nodes[choice.node]!.boots === 1) return steps.start;
  if (type === 'crash' || type === 'restart' || type === 'pause' || type === 'resume') return names[type](choice.node);
  if (type === 'partition') return names.partition;
  const category = CATEGORY[type];
  if (category === 'fault' || category === 'repair') return names[category];
  if (isUnderLoad) return names.time(world.now);
  if (node === null) return '';
  const kinds = effects.map((effect) => (effect.type === 'fact' ? effect.fact.type : effect.type));
  if (kinds.includes('leads')) return leaderLabel(node);
  const notable = (['reply', 'decides'] as const).find((kind) => kinds.includes(kind));
  if (notable !== undefined) return names[notable](node);
  if (type === 'request' && world.nodes[node]!.status === 'down') return names.crash(node);
  if (type === 'request' && (world.nodes[node]!.state as { kind?: string } | null)?.kind === 'server')
    return names.command(node);
  if (type === 'request' || type === 'fire') return names[type](node);
  return kinds.includes('send') ? names.sends(node) : names.receives(node);
}
