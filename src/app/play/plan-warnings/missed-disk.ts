/** A leader with a slow disk may be replaced, and `slow disk leader off` then means its successor. */
import { resolveLine } from '#kernel/plan.ts';
import { nodeOf, nodesOf } from '#model/choice-nodes.ts';
import { parseAlias, type Choice } from '#model/choice.ts';
import type { Protocol } from '#model/protocol.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { hasSlowDisk } from '#model/slow-disk.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import type { Line } from './line.ts';
import { planWarningStrings } from './strings/en.ts';

export function restoresDiskByRole(choice: Choice): boolean {
  return choice.type === 'slowDisk' && choice.latency === null && nodesOf(choice).some((id) => parseAlias(id) !== null);
}

/** `world` is the one in which the line runs, if that is known. */
export function findMissedDisk(
  protocol: Protocol,
  scenario: Scenario,
  world: World | undefined,
  { at, choice, typed }: Line,
): Sentence | undefined {
  if (world === undefined || !restoresDiskByRole(choice)) return undefined;
  const slow = Object.keys(world.nodes).filter((node) => hasSlowDisk(world, node));
  const named = resolveLine(protocol, scenario, world, choice).map((one) => nodeOf(one)!);
  const missed = slow.filter((node) => !named.includes(node));
  if (missed.length === 0 || named.every((node) => slow.includes(node))) return undefined;
  const instead = printPlan([[at, { type: 'slowDisk', node: missed.join(), latency: null }]]);
  return sentence((language) => planWarningStrings[language].missedDisk(typed, missed, instead));
}
