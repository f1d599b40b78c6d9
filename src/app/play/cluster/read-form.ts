/** Checks the form of "Your own cluster", and builds the scenario that it describes. */
import { layoutOf, withLayout } from '#app/play/start/layout.ts';
import { memberSettingOf, withSpares } from '#app/play/start/spare-servers.ts';
import { assemble } from '#app/share/scenario.ts';
import { LONGEST_ROUND_TRIP_MS } from '#app/share/sites.ts';
import { startProblem } from '#app/share/start-problem.ts';
import type { Layout } from '#app/share/steps.ts';
import { explain } from '#app/share/strings/strings.ts';
import { withDecimalPoint } from '#base/decimal-comma.ts';
import { toHalfWidth } from '#base/half-width.ts';
import { findNameProblem } from '#model/names.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { MOST_SITES } from '#model/sites.ts';
import { millisIn } from '#model/time-text.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { pairsOf, startsAfresh, type ClusterForm, type Pair, type RunOnScreen } from './form.ts';
import { readSiteLines, type SiteLine } from './site-lines.ts';
import { clusterStrings } from './strings/en.ts';
import { timingOf, withTiming } from './timing.ts';

export interface Distance extends Pair {
  readonly time: Millis | null;
  readonly problem: Sentence | null;
}

export interface ReadForm {
  /** The site of each line, as far as there can be sites. It is empty if no line names one. */
  readonly sites: readonly string[];
  readonly distances: readonly Distance[];
  /** What is wrong with the list of sites and servers. */
  readonly problem: Sentence | null;
  /** It is null if the list has a problem. While a distance has one, the shortest time stands in for it. */
  readonly scenario: Scenario | null;
  readonly isComplete: boolean;
}

type Problems = (typeof clusterStrings.en)['problems'];

const refuse = (say: (problems: Problems) => string): Sentence =>
  sentence((language) => say(clusterStrings[language].problems));

export function readForm(run: RunOnScreen, form: ClusterForm): ReadForm {
  const { plugin } = run.branch;
  const lines = readSiteLines(form.text);
  const sites = lines.some(({ site }) => site !== null)
    ? lines.slice(0, MOST_SITES).map(({ site, servers }) => site ?? servers.join(' '))
    : [];
  const distances = pairsOf(sites.length).map((pair) => readDistance(pair, form.roundTrips[pair.key] ?? ''));
  const refused = (problem: Sentence): ReadForm => ({ sites, distances, problem, scenario: null, isComplete: false });
  const layout = findLineProblem(plugin, lines, form) ?? readLayout(plugin, lines, form, distances);
  if (!('servers' in layout)) return refused(layout);
  const base = startsAfresh(run) ? blankScenario(run) : run.branch.scenario;
  const spares = lines.flatMap((line) => line.spares);
  const moved = withSpares(plugin, withLayout(plugin, base, layout), spares);
  const scenario = withTiming(plugin, moved, form.timing, timingOf(plugin, base));
  const problem = startProblem({ plugin, scenario });
  if (problem !== null) return refused(problem);
  return { sites, distances, problem, scenario, isComplete: distances.every(({ time }) => time !== null) };
}

/** Sessions would add a round trip before the first request. */
function blankScenario({ branch: { plugin } }: RunOnScreen): Scenario {
  const hasSessions = plugin.protocol.settings.some(({ key }) => key === 'sessions');
  return assemble(plugin, { settings: hasSessions ? { sessions: false } : {} }).scenario;
}

/** Ping shows fractions of a millisecond, which the lab does not have. */
function readDistance(pair: Pair, typed: string): Distance {
  const text = withDecimalPoint(toHalfWidth(typed).trim()).replace(/\s+(?=m?s$)/, '');
  const time = millisIn(text);
  if (time !== null && time <= LONGEST_ROUND_TRIP_MS) return { ...pair, time: Math.max(1, time), problem: null };
  const problem = refuse((problems) =>
    text === '' ? problems.noDistance : problems.badDistance(LONGEST_ROUND_TRIP_MS),
  );
  return { ...pair, time: null, problem };
}

function findLineProblem(plugin: ProtocolPlugin, lines: readonly SiteLine[], form: ClusterForm): Sentence | null {
  const sites = lines.flatMap(({ site }) => site ?? []);
  const servers = lines.flatMap((line) => line.servers);
  const spares = lines.flatMap((line) => line.spares);
  const clients = form.clients.filter(({ line }) => line !== null);
  const mostServers = (plugin.protocol.limits ?? LIMITS).servers;
  if (servers.length > mostServers) return refuse((problems) => problems.tooManyServers(mostServers));
  if (sites.length > MOST_SITES) return refuse((problems) => problems.tooManySites(MOST_SITES));
  const stray = sites.length === 0 ? undefined : lines.find(({ site }) => !site);
  if (stray !== undefined) return refuse((problems) => problems.noSite(stray.servers.join(' ')));
  const names = [...sites, ...servers];
  const badName = names.map(findNameProblem).find((problem) => problem !== null);
  if (badName !== undefined) return badName;
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  if (repeated !== undefined) return refuse((problems) => problems.repeated(repeated));
  const client = clients.find(({ id }) => names.includes(id));
  if (client !== undefined) return refuse((problems) => problems.clientName(client.id));
  const empty = lines.find((one, index) => one.servers.length === 0 && clients.every(({ line }) => line !== index));
  if (empty?.site) return refuse((problems) => problems.emptySite(empty.site!));
  if (servers.length === spares.length) return refuse((problems) => problems.noServers);
  return spares.length > 0 && memberSettingOf(plugin) === undefined ? refuse((problems) => problems.noSpares) : null;
}

function readLayout(
  plugin: ProtocolPlugin,
  lines: readonly SiteLine[],
  form: ClusterForm,
  distances: readonly Distance[],
): Layout | Sentence {
  const clients = form.clients.filter(({ line }) => line !== null);
  if (lines[0]!.site === null)
    return { servers: lines.flatMap((line) => line.servers), clients: clients.map(({ id }) => id) };
  const siteAt = (line: number): string => lines[line]!.site!;
  const clientsBySite = [...Map.groupBy(clients, ({ line }) => siteAt(line!))];
  const { scenario, loadErrors } = assemble(plugin, {
    servers: Object.fromEntries(lines.map(({ site, servers }) => [site!, servers])),
    clients: Object.fromEntries(clientsBySite.map(([site, some]) => [site, some.map(({ id }) => id)])),
    roundTrips: Object.fromEntries(distances.map((one) => [one.lines.map(siteAt).join('<>'), one.time ?? 1])),
  });
  const [error] = loadErrors;
  return error === undefined ? layoutOf(scenario) : sentence((language) => explain(error, language, plugin));
}
