/**
 * Random tests for a lock service. Clients compete for one or two locks, with only a few kinds of faults in each run,
 * because some properties are guaranteed only until the first fault of a certain kind.
 */
import { Rng } from '#base/rng.ts';
import type { Audit } from '#model/audit.ts';
import { allFaults } from '#model/deep-tests.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Millis, NodeId, RuleId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { servers as serversUpTo } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';
import { lockAudit } from './audit.ts';
import { MOST_LATENCY } from './disturbances.ts';
import { protectionFor } from './rules.ts';

/** `term` is how long a lease or session lasts in this run. `lockServers` is every server except the resource. */
export interface Draw {
  readonly rng: Rng;
  readonly lockServers: readonly NodeId[];
  readonly resource: NodeId;
  readonly clients: readonly NodeId[];
  readonly term: Millis;
  readonly leaderless: boolean;
}

/** Returns plan lines without times: those that start a fault, and those that end it a while later. */
export type Fault = (draw: Draw) => readonly [begin: readonly string[], end: readonly string[]];

const anyServer = ({ rng, lockServers, leaderless }: Draw) =>
  !leaderless && rng.once(2) ? 'leader' : rng.pick(lockServers);
const each = (verb: string, nodes: readonly NodeId[]) => nodes.map((node) => `${verb} ${node}`);

function onClient(begin: string, end: string): Fault {
  return ({ rng, clients }) => {
    const client = rng.pick(clients);
    return [[`${begin} ${client}`], [`${end} ${client}`]];
  };
}

/** Picks one direction of a link between a client or lock server and any server. */
function someLink({ rng, clients, lockServers, resource }: Draw): string {
  const a = rng.pick([...clients, ...lockServers]);
  const b = rng.pick([...lockServers, resource].filter((id) => id !== a));
  return rng.once(2) ? `${a}>${b}` : `${b}>${a}`;
}

function onLink(begin: (link: string, draw: Draw) => string, end: (link: string) => string): Fault {
  return (draw) => {
    const link = someLink(draw);
    return [[begin(link, draw)], [end(link)]];
  };
}

const FAULTS = {
  pauseClient: onClient('pause', 'resume'),
  crashClient: onClient('crash', 'restart'),
  isolateClient({ rng, clients, lockServers }) {
    const client = rng.pick(clients);
    const links = lockServers.map((server) => `${client}-${server}`).join();
    return [[`cut ${links}`], [`mend ${links}`]];
  },
  crashServer: (draw) => [[`crash ${anyServer(draw)}`], each('restart', draw.lockServers)],
  powerFailure: (draw) => [
    [`crash ${anyServer(draw)} lose ${1 + draw.rng.below(3)}`],
    each('restart', draw.lockServers),
  ],
  pauseServer: (draw) => [[`pause ${anyServer(draw)}`], each('resume', draw.lockServers)],
  crashResource: ({ resource }) => [[`crash ${resource} lose 1`, `restart ${resource}`], []],
  partition({ rng, clients, lockServers }) {
    const sides: NodeId[][] = [[], []];
    for (const id of [...lockServers, ...clients]) sides[rng.below(2)]!.push(id);
    return [sides.some((side) => side.length === 0) ? [] : [`partition ${sides.join(' | ')}`], ['heal']];
  },
  cutLink: onLink(
    (link) => `cut ${link}`,
    (link) => `mend ${link}`,
  ),
  holdLink: onLink(
    (link) => `hold ${link}`,
    (link) => `release ${link}`,
  ),
  slowLink: onLink(
    (link, { rng, term }) => `slow ${link} ${50 + rng.below(term)}ms`,
    (link) => `slow ${link} off`,
  ),
  reset: (draw) => [[`reset ${someLink(draw)}`], []],
  loss: ({ rng }) => [[`loss ${1 + rng.below(20)}%`], ['loss 0%']],
  duplication: ({ rng }) => [[`duplication ${5 + rng.below(40)}%`], ['duplication 0%']],
  drift: ({ rng, clients, lockServers }) => [
    [`clock ${rng.pick([...clients, ...lockServers])} rate ${rng.pick([0.99, 1.01])}`],
    [],
  ],
  clockRate({ rng, clients, lockServers }) {
    const node = rng.pick([...clients, ...lockServers]);
    return [[`clock ${node} rate ${rng.pick([0.5, 2, 3])}`], [`clock ${node} rate 1`]];
  },
  clockJump: ({ rng, clients, lockServers, term }) => [
    [`clock ${rng.pick([...clients, ...lockServers])} jump ${rng.once(3) ? '-' : ''}${1 + rng.below(3 * term)}ms`],
    [],
  ],
  endSession: (draw) => [[`request ${anyServer(draw)} end-session ${draw.rng.pick(draw.clients)}`], []],
} satisfies { readonly [name: string]: Fault };

export type FaultName = keyof typeof FAULTS;

interface DrawnCluster {
  readonly servers: number;
  readonly config: Scenario['config'];
  readonly term: Millis;
}

/** `F` is the names of the service's own faults. */
export interface ServiceTests<F extends string = never> {
  readonly protocol: string;
  readonly protections: readonly Protection[];
  /** The number of lock servers, the service's own settings, and how long a lease or session lasts with them. */
  cluster(rng: Rng, off: readonly RuleId[]): DrawnCluster;
  /** Further settings. They are drawn from a separate generator, so adding one does not change the plan of any seed. */
  moreSettings?(rng: Rng, off: readonly RuleId[], drawn: DrawnCluster): Scenario['config'];
  /** Set if the service has no leader, so that no fault targets one. */
  readonly leaderless?: true;
  /** The default is `lockAudit`. */
  readonly audit?: Audit;
  readonly faults?: { readonly [name in F]: Fault };
  /** The faults that each rule protects against. While a rule is off, every other run uses only these. */
  readonly byRule?: { readonly [rule: RuleId]: readonly (FaultName | NoInfer<F>)[] };
}

const BY_RULE: { readonly [rule: RuleId]: readonly FaultName[] } = {
  'stop-when-lost': ['isolateClient', 'endSession'],
  'fence-writes': ['pauseClient'],
  'fence-reads': ['pauseClient', 'holdLink'],
  'persist-highest': ['pauseClient', 'crashResource'],
  'owner-check': ['pauseClient'],
  'version-check': ['pauseClient'],
};

/** The lengths of the faulty phase and the calm phase that follows it, as multiples of `term`. */
const [TROUBLE, CALM] = [12, 6];

export function lockTests<F extends string = never>(service: ServiceTests<F>): RandomTests {
  const faults: { readonly [name: string]: Fault } = { ...FAULTS, ...service.faults };
  const tests: RandomTests = (seed, off) => {
    const rng = new Rng(seed);
    const drawn = service.cluster(rng, off);
    const { servers: count, term } = drawn;
    const own = { ...drawn.config, ...service.moreSettings?.(new Rng(-seed), off, drawn) };
    const servers = serversUpTo(count + 1);
    const clients = ['c1', 'c2', 'c3', 'c4'].slice(0, 2 + rng.below(3));
    const draw = {
      rng,
      lockServers: servers.slice(0, -1),
      resource: servers.at(-1)!,
      clients,
      term,
      leaderless: service.leaderless === true,
    };
    const rule = off[seed % off.length] ?? '';
    const wanted = rng.once(2) ? (service.byRule?.[rule] ?? BY_RULE[rule]) : undefined;
    const kinds = wanted ?? Array.from({ length: rng.pick([1, 2, 3, 6]) }, () => rng.pick(Object.keys(faults)));
    const protections = [service.protections[0]!, ...service.protections];
    const protection = protectionFor(off) ?? rng.pick(protections);
    // An application can only ignore a loss that is reported while it works.
    const work = 10 + rng.below(off.includes('stop-when-lost') ? 3 * term : Math.ceil(term / 3));
    const config = { protection, work, giveUpAfter: 10 * term, ...own };
    const lines = [...requests(draw), ...troubles(draw, kinds, faults)];
    const latency = [1, 5 + rng.below(MOST_LATENCY - 10)] as const;
    const network = { latency, loss: 0, duplicate: 0, reorder: !rng.once(4) };
    const plan = parsePlan(lines.join('\n'));
    return {
      scenario: { protocol: service.protocol, servers, clients, config, off, seed, network, plan, disks: {} },
      until: (TROUBLE + CALM) * term,
      tears: wanted === undefined && seed % 5 === 0 ? 150 : 0,
      tearsUntil: TROUBLE * term,
    };
  };
  tests.audit = service.audit ?? lockAudit;
  tests.deep = { faults: allFaults };
  return tests;
}

/**
 * Generates a steady workload, which a client resumes after a crash, and occasionally a lock that is held for a long
 * time.
 */
function requests({ rng, clients, term }: Draw): readonly string[] {
  const loads = clients.flatMap((client) => {
    const line = `request ${client} workload ${50 + rng.below(term)}ms`;
    return [0, 4, 8, TROUBLE + 1].map((terms) => `${terms * term + 10} ${line}`);
  });
  const holds = Array.from({ length: rng.below(6) }, () => {
    const [at, client, lock] = [rng.below(TROUBLE * term), rng.pick(clients), rng.pick(['x', 'x', 'y'])];
    const take = `${at} request ${client} ${rng.pick(['lock', 'rlock', 'rlock'])} ${lock}`;
    return [take, `${at + 1 + rng.below(3 * term)} request ${client} unlock ${lock}`];
  });
  return [...loads, ...holds.flat()];
}

function troubles(draw: Draw, kinds: readonly string[], faults: { readonly [name: string]: Fault }): readonly string[] {
  const { rng, term, lockServers, resource } = draw;
  const end = TROUBLE * term;
  const lines: string[] = [];
  for (let at = term + rng.below(term); at < end; at += 1 + rng.below(2 * term)) {
    const [begins, ends] = faults[rng.pick(kinds)]!(draw);
    const until = Math.min(end, at + 1 + rng.below(rng.once(2) ? term : 4 * term));
    lines.push(...begins.map((line) => `${at} ${line}`), ...ends.map((line) => `${until} ${line}`));
  }
  // Torn steps leave servers down that no line of the plan restarts.
  const restarts = each('restart', [...lockServers, resource]);
  return [...lines, ...[end / 2, end + 1].flatMap((at) => restarts.map((line) => `${Math.round(at)} ${line}`))];
}
