/** Says in a few words what began a period. A site is named if all of it is meant. */
import { stepStrings } from '#app/play/steps/strings/en.ts';
import { joinClauses } from '#base/prose.ts';
import type { Period } from '#checks/summary/periods.ts';
import type { Choice } from '#model/choice.ts';
import type { LinkId } from '#model/ids.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { withSiteLinks, withSiteNames } from '#model/sites.ts';
import type { Scenario } from '#model/trace.ts';
import { endsOf, linkId } from '#model/world.ts';
import { summaryStrings } from './strings/en.ts';

const MOST_NAMED_LINKS = 3;

/** `earlier` are the periods before it. */
export function describeCause(
  scenario: Scenario,
  period: Period,
  earlier: readonly Period[],
  language: Language,
): string {
  const { causes } = summaryStrings[language];
  const { actions, leader, epoch, writes } = period;
  if (actions.length > 0) return describeActions(scenario, actions, language);
  if (earlier.every((one) => one.writes === 'starting' && one.actions.length === 0)) return causes.start;
  const former = earlier.findLast((one) => one.leader !== null);
  if (leader !== null)
    return former?.leader === leader && former.epoch === epoch ? causes.resumes(leader) : causes.elected(leader);
  const previous = earlier.at(-1)!;
  if (previous.leader !== null) return causes.deposed(previous.leader);
  return writes === 'no-quorum' ? causes.quorumLost : causes.quorumBack;
}

/** Choices that differ only in their node share a clause. */
function describeActions(scenario: Scenario, actions: readonly Choice[], language: Language): string {
  const groups = Map.groupBy(actions, (action) => JSON.stringify({ ...action, node: null }));
  return joinClauses([...groups.values()].map((group) => describeGroup(scenario, group, language)));
}

function describeGroup(scenario: Scenario, group: readonly Choice[], language: Language): string {
  const { causes } = summaryStrings[language];
  const choice = group[0]!;
  const nodes = group.flatMap((one) => ('node' in one ? one.node : []));
  const isSiteDown = choice.type === 'crash' && choice.silent === true;
  // A fault of one server does not become that of a site just because the server is alone there.
  const names = nodes.length > 1 || isSiteDown ? nameServers(scenario, nodes) : nodes;
  switch (choice.type) {
    case 'crash':
      if (isSiteDown) return causes.siteDown(names);
      return choice.lose ? causes.powerFailure(names) : causes.crash(names);
    case 'pause':
    case 'resume':
    case 'server':
      return causes[choice.type](names);
    case 'slowDisk':
      if (choice.latency === null) return causes.diskRestored(names);
      return choice.latency === 'stuck' ? causes.diskStuck(names) : causes.diskSlow(names, choice.latency);
    case 'partition':
      return describeSplit(scenario, choice.groups, language);
    case 'cut':
    case 'mend':
      return describeLinks(scenario, choice.type, choice.links, language);
    case 'heal':
      return causes.heal;
    default:
      if (choice.type === 'restart' && choice.disk === undefined) return causes.restart(names);
      return joinClauses(
        group.flatMap((one) => (one.type === 'request' ? [] : stepStrings[language].labels.choice(one, null))),
      );
  }
}

function nameServers({ sites, servers }: Scenario, nodes: readonly NodeId[]): readonly string[] {
  return sites === undefined ? nodes : withSiteNames(sites, nodes, (id) => servers.includes(id));
}

function describeSplit(scenario: Scenario, groups: readonly (readonly NodeId[])[], language: Language): string {
  const { causes } = summaryStrings[language];
  const { sites } = scenario;
  const named = groups.map((group) => (sites === undefined ? group : withSiteNames(sites, group)));
  const [smaller, ...others] = named.toSorted((a, b) => a.length - b.length);
  return others.length === 1 && smaller!.length === 1 ? causes.cutOff(smaller!) : causes.split(named);
}

function describeLinks({ sites }: Scenario, type: 'cut' | 'mend', ids: readonly LinkId[], language: Language): string {
  const { causes } = summaryStrings[language];
  const links = sites === undefined ? ids : withSiteLinks(sites, ids);
  const names = links.flatMap((link, index) => {
    const [from, to] = endsOf(link);
    const back = links.indexOf(linkId(to, from));
    if (back < 0) return `${from} → ${to}`;
    return index < back ? `${from}–${to}` : [];
  });
  return names.length > MOST_NAMED_LINKS ? causes.linkCount(names.length, type === 'cut') : causes[type](names);
}
