/** What the user enters in "Your own cluster". It is plain data, so that it can be kept as a draft. */
import { siteNamesOf } from '#app/play/start/layout-names.ts';
import { nextName } from '#app/play/start/layout.ts';
import { sparesOf } from '#app/play/start/spare-servers.ts';
import type { LabState } from '#app/state.ts';
import type { NodeId } from '#model/protocol.ts';
import { roundTripBetween } from '#model/sites.ts';
import { printSiteLines, readSiteLines, siteLinesOf } from './site-lines.ts';
import { timingOf, type Timing } from './timing.ts';

/** Sites are given by the numbers of their lines, so that one that is being renamed keeps its distances and clients. */
export interface ClusterForm {
  readonly text: string;
  /** By `Pair.key`. */
  readonly roundTrips: { readonly [pair: string]: string };
  /** A client without a line is left out. */
  readonly clients: readonly { readonly id: NodeId; readonly line: number | null }[];
  readonly timing: Timing;
}

export interface Pair {
  readonly key: string;
  readonly lines: readonly [number, number];
}

/** The round trips are examples, and not measurements. */
export const READY_LAYOUTS = {
  threeRegions: {
    text: 'Frankfurt: fra-1 fra-2\nDublin: dub-1 dub-2\nVirginia: iad-1',
    roundTrips: { '0-1': '25', '0-2': '90', '1-2': '70' },
  },
  threeZones: {
    text: 'eu-west-1a: n1\neu-west-1b: n2\neu-west-1c: n3',
    roundTrips: { '0-1': '2', '0-2': '2', '1-2': '2' },
  },
  twoCentres: { text: 'Main: main-1 main-2 main-3\nStandby: sb-1 sb-2', roundTrips: { '0-1': '10' } },
  tieBreaker: {
    text: 'East: east-1 east-2\nWest: west-1 west-2\nWitness: wit-1',
    roundTrips: { '0-1': '10', '0-2': '30', '1-2': '30' },
  },
  oneSite: { text: 'Frankfurt: fra-1 fra-2 fra-3', roundTrips: {} },
} as const satisfies { readonly [id: string]: Pick<ClusterForm, 'text' | 'roundTrips'> };

export type ReadyLayout = keyof typeof READY_LAYOUTS;
export type RunOnScreen = Pick<LabState, 'branch' | 'original'>;

/** The form always has a field for a second client. */
const CLIENT_FIELDS = 2;

const keyOf = (a: number, b: number): string => `${Math.min(a, b)}-${Math.max(a, b)}`;

export function pairsOf(sites: number): readonly Pair[] {
  const lines = Array.from({ length: sites }, (_, line) => line);
  return lines.flatMap((a) => lines.slice(a + 1).map((b): Pair => ({ key: keyOf(a, b), lines: [a, b] })));
}

/** A built-in scenario's script and settings are tuned to its own servers, unless it is about sites. */
export function startsAfresh({ branch, original }: RunOnScreen): boolean {
  return original.scenarioId !== null && !(original.scenario.sites ?? branch.scenario.sites);
}

export function formOf(run: RunOnScreen): ClusterForm {
  const { plugin, scenario } = run.branch;
  if (startsAfresh(run))
    return { ...READY_LAYOUTS.threeRegions, clients: withUnusedClients([{ id: 'c1', line: 0 }], []), timing: 'lab' };
  const { sites, servers } = scenario;
  const names = siteNamesOf(scenario);
  const times = pairsOf(names.length).map(
    ({ key, lines: [a, b] }) => [key, String(roundTripBetween(sites!, names[a]!, names[b]!))] as const,
  );
  const clients = scenario.clients.map((id) => ({ id, line: sites ? names.indexOf(sites.of[id]!) : 0 }));
  return {
    text: printSiteLines(siteLinesOf(scenario, sparesOf(plugin, scenario))),
    roundTrips: Object.fromEntries(times),
    clients: withUnusedClients(clients, servers),
    timing: timingOf(plugin, scenario),
  };
}

function withUnusedClients(clients: ClusterForm['clients'], servers: readonly NodeId[]): ClusterForm['clients'] {
  if (clients.length >= CLIENT_FIELDS) return clients;
  const id = nextName('c1', [...servers, ...clients.map((client) => client.id)]);
  return withUnusedClients([...clients, { id, line: null }], servers);
}

/** The distances and the clients follow their sites when lines are added, removed or moved. */
export function withText(form: ClusterForm, text: string): ClusterForm {
  const namesIn = (typed: string) => readSiteLines(typed).map(({ site, servers }) => site ?? servers.join(' '));
  const before = namesIn(form.text);
  const after = namesIn(text);
  const isSameLength = before.length === after.length;
  if (isSameLength && after.filter((name, line) => name !== before[line]).length <= 1) return { ...form, text };
  const oldLines = after.map((name, line) => {
    if (before.includes(name)) return before.indexOf(name);
    return isSameLength && !after.includes(before[line]!) ? line : -1;
  });
  const times = Object.entries(form.roundTrips).flatMap(([key, time]) => {
    const [a = -1, b = -1] = key.split('-').map((line) => oldLines.indexOf(Number(line)));
    return a < 0 || b < 0 ? [] : [[keyOf(a, b), time] as const];
  });
  const clients = form.clients.map(({ id, line }) => ({
    id,
    line: line === null ? null : Math.max(0, oldLines.indexOf(line)),
  }));
  return { ...form, text, roundTrips: Object.fromEntries(times), clients };
}

export function withReadyLayout(form: ClusterForm, id: ReadyLayout): ClusterForm {
  return { ...withText(form, READY_LAYOUTS[id].text), ...READY_LAYOUTS[id] };
}

/** The servers keep their names. */
export function withoutSites(form: ClusterForm): ClusterForm {
  const lines = readSiteLines(form.text);
  const servers = lines.flatMap((line) => line.servers);
  return withText(form, printSiteLines([{ site: null, servers, spares: lines.flatMap((line) => line.spares) }]));
}
