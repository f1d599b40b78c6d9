/** Warns about faults of the network that only hit links which the store never uses. */
import type { Choice } from '#model/choice.ts';
import type { Report } from '#model/load/load.ts';
import type { NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Finding } from '#model/load/traffic.ts';
import { endsOf, linkId } from '#model/world.ts';
import { roleOf, shardOfNode, type Role } from '#protocols/store/node/topology.ts';
import { reviewSentence } from '#protocols/store/strings/review.ts';

/** The roles that each one sends requests to. The copies of a shard also talk to each other. */
const CALLS: { readonly [role in Role | 'client']: readonly Role[] } = {
  client: ['balancer'],
  balancer: ['router'],
  router: ['cache', 'storage'],
  cache: [],
  storage: [],
  monitor: ['balancer', 'router', 'cache', 'storage'],
};

function isUsed({ clients }: Scenario, link: string): boolean {
  const [from, to] = endsOf(link);
  const calls = (caller: NodeId, callee: NodeId) =>
    !clients.includes(callee) && CALLS[clients.includes(caller) ? 'client' : roleOf(caller)].includes(roleOf(callee));
  return calls(from, to) || calls(to, from) || (shardOfNode(from) !== null && shardOfNode(from) === shardOfNode(to));
}

/** Returns null for a choice that harms no links. */
function linksHitBy(choice: Choice): readonly string[] | null {
  if (choice.type === 'partition')
    return choice.groups.flatMap((group, at, all) =>
      all
        .slice(at + 1)
        .flat()
        .flatMap((to) => group.map((from) => linkId(from, to))),
    );
  const isFault =
    choice.type === 'cut' ||
    choice.type === 'reset' ||
    choice.type === 'holdLink' ||
    (choice.type === 'slow' && choice.latency !== null) ||
    (choice.type === 'lossy' && choice.loss !== null);
  return isFault ? choice.links : null;
}

/** For `Measurable.explain`. */
export function findIdleFaults(scenario: Scenario, { marks }: Pick<Report, 'marks'>): readonly Finding[] {
  return marks.flatMap((mark) => {
    if (mark.kind !== 'plan' || mark.skipped) return [];
    if (linksHitBy(mark.choice)?.some((link) => isUsed(scenario, link)) !== false) return [];
    const text = reviewSentence(({ unusedLinks }) => unusedLinks(mark.at, print(mark.line ?? mark.choice)));
    return [{ kind: 'unused-links', isWarning: true, text }];
  });
}
