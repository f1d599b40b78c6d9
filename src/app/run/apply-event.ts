/** Executes one event on a run's nodes, and appends it to the branch. */
import { begin } from '#kernel/begin.ts';
import { commit } from '#kernel/commit.ts';
import type { Next } from '#kernel/schedule.ts';
import { checkGuarantee } from './checkers/guarantee.ts';
import { needsCheck } from '#checks/checked-run.ts';
import { extend, type Branch } from './branch.ts';
import type { Nodes } from './nodes.ts';

/** Returns whether the event violates a property. */
export async function applyEvent(nodes: Nodes, branch: Branch, [at, choice]: Next): Promise<boolean> {
  const { scenario, plugin, moments } = branch;
  const begun = begin(plugin.protocol, scenario, moments.at(-1)!.world, choice, at);
  const moment = commit(begun, begun.call === null ? null : await nodes.answer(branch, begun));
  const violated = extend(branch, moment);
  nodes.settle(branch);
  return (needsCheck(branch) && (await checkGuarantee(branch))) || violated;
}
