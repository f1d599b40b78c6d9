/** Reconnect for a site. It follows the rule for nodes, with the sites in their place. */
import type { Branch } from '#app/run/branch.ts';
import { resolveLineAt } from '#app/run/reconnect.ts';
import { nodesOf, renameLink } from '#model/choice-nodes.ts';
import { zoneName, type Choice } from '#model/choice.ts';
import { CutHistory } from '#model/cut-history.ts';
import type { LinkId } from '#model/ids.ts';
import { membersOfSites, sitesIn } from '#model/sites.ts';
import { endsOf, linkId, type World } from '#model/world.ts';
import { linkBetweenSites, withWholeSites } from './site-links.ts';

/** The line that returns a site to all sites that are not isolated themselves, or null if it would restore nothing. */
export function reconnectSite(branch: Branch, seq: number, site: string): Choice | null {
  const { world } = branch.moments[seq]!;
  const node = zoneName(site);
  const own = cutsBetweenSites(branch, world).filter((link) => endsOf(link).includes(site));
  if (own.length === 0) return null;
  const restored = historyOfSites(branch, seq).reconnect([site]);
  const wanted = own.filter((link) => restored.includes(link));
  // A site that was left alone when all others were isolated can only return to them.
  const isAlone = own.length === 2 * (sitesOf(world).length - 1);
  const links = (wanted.length === 0 && isAlone ? own : wanted).map((link) => renameLink(link, zoneName));
  if (links.length === 0) return null;
  // The line `reconnect` keeps its meaning in another layout, so it is used wherever it restores the same links.
  const line: Choice = { type: 'mend', links: [linkId(node, node)], keepsCuts: true };
  const effect = withWholeSites(world.network, resolveLineAt(branch, seq, line)[0]!);
  const isSame = 'links' in effect && effect.links.toSorted().join() === links.toSorted().join();
  return isSame ? line : { type: 'mend', links };
}

const sitesOf = ({ network }: World): readonly string[] => [...membersOfSites(sitesIn(network)!).keys()];

function cutsBetweenSites({ scenario }: Branch, world: World): readonly LinkId[] {
  const sites = sitesOf(world);
  return sites.flatMap((from) =>
    sites
      .filter((to) => to !== from && linkBetweenSites(scenario, world, from, to).there.cut)
      .map((to) => linkId(from, to)),
  );
}

function historyOfSites(branch: Branch, seq: number): CutHistory {
  const { moments } = branch;
  const history = new CutHistory(sitesOf(moments[seq]!.world));
  let before: readonly LinkId[] = [];
  for (let at = 1; at <= seq; at++) {
    const { world, choice } = moments[at]!;
    if (world.links === moments[at - 1]!.world.links) continue;
    const cuts = cutsBetweenSites(branch, world);
    // Of two sites that lose their last link, the one that the choice names first counts as isolated.
    const named = nodesOf(choice!).map((id) => sitesIn(world.network)!.of[id]);
    const rankOf = (link: LinkId): number => named.indexOf(endsOf(link)[0]);
    history.recordEvent({ type: 'mend', links: before.filter((link) => !cuts.includes(link)) });
    history.recordEvent({ type: 'cut', links: cuts.toSorted((a, b) => rankOf(a) - rankOf(b)) });
    before = cuts;
  }
  return history;
}
