/** The inspector for a site, or for the line between two: their nodes, and the round trips with any faults. */
import { linkBetweenSites } from '#app/play/faults/site-links.ts';
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { joinPhrases } from '#base/prose.ts';
import { linksBetweenSites, membersOfSites, sitesIn } from '#model/sites.ts';
import { linkId } from '#model/world.ts';
import { useNow } from '#ui/run/now.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { NodeInWords } from './InWords.tsx';
import { describeCondition, listFaults } from './link-condition.ts';
import { Group, Pair, Pairs } from './Parts.tsx';

export function SiteInspector({ sites: [site, other] }: { readonly sites: readonly string[] }) {
  const strings = useStrings(drawerStrings).selected.site;
  const { branch, world } = useNow();
  const members = membersOfSites(sitesIn(world.network) ?? { of: {} });
  const nodes = members.get(site!);
  if (nodes === undefined) return null;
  if (other !== undefined)
    return (
      <Pairs>
        <Pair name={strings.roundTrip}>
          <RoundTrip from={site!} to={other} />
        </Pair>
        <Direction from={site!} to={other} />
        <Direction from={other} to={site!} />
      </Pairs>
    );
  const { offstage } = rosterOf(branch, world);
  return (
    <>
      <Group title={strings.nodes}>
        <Pairs>
          {nodes
            .filter((node) => !offstage.includes(node))
            .map((node) => (
              <Pair key={node} name={node}>
                <NodeInWords node={node} tables={[]} />
              </Pair>
            ))}
        </Pairs>
      </Group>
      <Group title={strings.roundTrips}>
        <Pairs>
          {[...members.keys()]
            .filter((to) => to !== site)
            .map((to) => (
              <Pair key={to} name={to}>
                <RoundTrip from={site!} to={to} />
              </Pair>
            ))}
        </Pairs>
      </Group>
    </>
  );
}

interface Ends {
  readonly from: string;
  readonly to: string;
}

/** For example "250 ms (normally 25 ms), held". */
function RoundTrip({ from, to }: Ends) {
  const { selected } = useStrings(drawerStrings);
  const { branch, world } = useNow();
  const { there, back, roundTrip, distance, isSlow } = linkBetweenSites(branch.scenario, world, from, to);
  const faults = [there, back].flatMap((link) => listFaults({ ...link, latency: null }, selected));
  return joinPhrases([isSlow ? selected.site.slowed(roundTrip, distance) : `${distance} ms`, ...new Set(faults)]);
}

function Direction({ from, to }: Ends) {
  const { selected } = useStrings(drawerStrings);
  const { branch, world } = useNow();
  const links = linksBetweenSites(sitesIn(world.network)!, from, to);
  const inFlight = world.packets.filter((packet) => links.includes(linkId(packet.from, packet.to))).length;
  const { there } = linkBetweenSites(branch.scenario, world, from, to);
  return <Pair name={selected.direction(from, to)}>{describeCondition(there, inFlight, selected)}</Pair>;
}
