/** The nodes that a plan line leaves open: its roles, which stand for different nodes, and a routed request's client. */
import { renameNodes } from './choice-nodes.ts';
import { FIRST, LEADER, parseAlias, type Choice } from './choice.ts';
import type { NodeId } from './protocol.ts';
import { endsOf } from './world.ts';

/** Whether several nodes can have this role at once, and the line leaves open which one it means. */
export function isOpenRole(id: NodeId): boolean {
  const alias = parseAlias(id);
  return alias !== null && alias.role !== LEADER && !alias.isFirst;
}

const repeatsIn = (items: readonly string[]): readonly string[] => items.filter((one, at) => items.indexOf(one) < at);

/** The names that a line repeats where it needs different nodes. */
export function repeatedNames(choice: Choice): readonly NodeId[] {
  if ('groups' in choice) return repeatsIn(choice.groups.flat());
  if ('node' in choice) return repeatsIn(choice.node.split(','));
  if (!('links' in choice) || 'keepsCuts' in choice) return [];
  return [...choice.links.flatMap((link) => repeatsIn(endsOf(link))), ...repeatsIn(choice.links).flatMap(endsOf)];
}

/** Whether a role in this line may mean another node than the first one that has it. */
export function needsDistinctNodes(choice: Choice): boolean {
  if ('groups' in choice) {
    const roles = choice.groups.flat().filter(isOpenRole);
    const isBesideName = (group: readonly NodeId[]) => group.some(isOpenRole) && group.length > 1;
    const isLoneName = (group: readonly NodeId[]) => group.length === 1 && parseAlias(group[0]!) === null;
    const hasRival = choice.keepsCuts === true || choice.groups.some((one) => isBesideName(one) || isLoneName(one));
    return roles.length > 1 || (roles.length === 1 && hasRival);
  }
  if ('node' in choice) return choice.node.includes(',') && choice.node.split(',').some(isOpenRole);
  return repeatedNames(choice).some(isOpenRole);
}

export function withoutRouting(choice: Choice): Choice {
  if (choice.type !== 'request') return choice;
  const { routed: _, ...request } = choice;
  return request;
}

/** The line as it ran up to format 14, when every role meant its first node, and a request kept its client. */
export function withFormerMeaning(choice: Choice): Choice {
  const line = withoutRouting(choice);
  const repeatsRole = repeatedNames(choice).some((id) => parseAlias(id) !== null);
  if (!repeatsRole && !needsDistinctNodes(choice)) return line;
  return renameNodes(line, (id) => (parseAlias(id)?.isFirst === false ? id.replace(/^\w+/, `$&${FIRST}`) : id));
}
