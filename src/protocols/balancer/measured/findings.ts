/** Explains a measured run from its counts alone. What they do not show gets no explanation. */
import type { Overload } from '#model/load/load-headline.ts';
import type { Report } from '#model/load/load.ts';
import type { NodeId } from '#model/protocol.ts';
import { sentence } from '#model/sentence.ts';
import type { SettingNames } from '#model/setting-names.ts';
import type { Scenario } from '#model/trace.ts';
import type { Finding, Traffic, Unavailability } from '#model/load/traffic.ts';
import { mainConfig } from '#protocols/balancer/node/settings.ts';
import { findingStrings } from '#protocols/balancer/strings/findings.ts';
import { generatorConfig } from '#protocols/shared/load/node/settings.ts';
import type { NoRetryReason, RejectReason } from '#protocols/shared/proxy/node/notes.ts';
import type { ProxyConfig } from '#protocols/shared/proxy/node/settings.ts';

type Strings = typeof findingStrings.en;

/** A server counts as overloaded if it was this busy, and was sent this much more than it served. */
const BUSY_SHARE = 0.95;
const EXCESS = 1.05;

const finding = (
  kind: string,
  isWarning: boolean,
  say: (strings: Strings, names: SettingNames) => string,
): Finding => ({
  kind,
  isWarning,
  text: sentence((language, names) => say(findingStrings[language], names)),
});

function labelOf({ pool, nodes }: ProxyConfig, node: NodeId): string {
  const name = pool.servers[nodes.indexOf(node)]?.name ?? node;
  return name === node ? node : `${node} (${name})`;
}

/** Servers that were out for the same reasons, with the same settings, are named together. */
function describeUnavailable(
  strings: Strings,
  config: ProxyConfig,
  { servers }: Traffic,
  names: SettingNames,
): string[] {
  const groups = new Map<string, NodeId[]>();
  for (const [node, { unavailable }] of Object.entries(servers)) {
    const server = config.pool.servers[config.nodes.indexOf(node)];
    const reasons = (Object.keys(unavailable) as Unavailability[]).map((why) =>
      why === 'ejected' ? strings.ejected(server!, config.pool.product === 'nginx', names) : strings.unavailable[why],
    );
    const text = strings.either(reasons);
    if (reasons.length > 0) groups.set(text, [...(groups.get(text) ?? []), node]);
  }
  return [...groups].map(([reasons, nodes]) => strings.serversWere(nodes, reasons));
}

function rejections(config: ProxyConfig, traffic: Traffic): Finding[] {
  return (Object.entries(traffic.rejections) as [RejectReason, number][]).map(([reason, count]) =>
    finding(reason, false, (strings, names) =>
      reason === 'no-server'
        ? strings.noServer(count, describeUnavailable(strings, config, traffic, names))
        : strings.rejected[reason](count),
    ),
  );
}

function failuresPassedOn({ pool }: ProxyConfig, { notRetried }: Traffic): Finding[] {
  const reasons = Object.entries(notRetried) as [NoRetryReason, number][];
  const isTcp = pool.mode === 'tcp';
  return reasons.length === 0
    ? []
    : [finding('not-retried', false, (strings, names) => strings.notRetried(reasons, isTcp, names))];
}

/** The tries cover the whole run and the gauges do not, so a run with little time after its warm-up says too little. */
function overloadedServers(config: ProxyConfig, report: Report, { servers }: Traffic) {
  const { duration, warmUp, nodes, begun, ok, open, backlog } = report;
  const measured = duration - warmUp;
  if ((begun === ok + open && !backlog.growing) || measured < warmUp) return [];
  return config.nodes.flatMap((node) => {
    const { busyMs = 0, served = 0, failed = 0 } = nodes[node] ?? {};
    const rates = { sent: (1_000 * servers[node]!.tries) / duration, served: (1_000 * served) / measured };
    const isOver = failed === 0 && busyMs >= BUSY_SHARE * measured && rates.sent > EXCESS * rates.served;
    return isOver ? [{ node, label: labelOf(config, node), ...rates }] : [];
  });
}

/** A server that was overloaded for only a part of the run shows it by its backlog. */
function overload(config: ProxyConfig, report: Report, traffic: Traffic): Finding[] {
  const overloaded = overloadedServers(config, report, traffic);
  const behind = config.nodes
    .filter((node) => traffic.servers[node]!.backlogTimeouts > 0 && !overloaded.some((one) => one.node === node))
    .map((node) => ({ label: labelOf(config, node), ...traffic.servers[node]! }));
  return [
    ...(overloaded.length === 0 ? [] : [finding('overload', false, (strings) => strings.overloaded(overloaded))]),
    ...(behind.length === 0 ? [] : [finding('backlog', false, (strings) => strings.fellBehind(behind))]),
  ];
}

/** Returns undefined unless some servers were over their capacity throughout. */
export function poolOverload(scenario: Scenario, report: Report): Overload | undefined {
  const servers = overloadedServers(mainConfig(scenario), report, report.traffic!);
  if (servers.length === 0) return undefined;
  const cause = sentence((language) => findingStrings[language].overCapacity(servers));
  return { nodes: servers.map(({ node }) => node), cause };
}

function earlyTimeouts(scenario: Scenario, { pool }: ProxyConfig, { cutShort }: Traffic): Finding[] {
  const { clientTimeout, clientDeadline } = generatorConfig(scenario);
  const limits = {
    connect: pool.connectTimeoutMs || pool.responseTimeoutMs,
    response: pool.responseTimeoutMs,
    queue: pool.queueTimeoutMs,
  };
  const stages = (['connect', 'response', 'queue'] as const).flatMap((stage) =>
    cutShort[stage] === undefined ? [] : [{ stage, count: cutShort[stage], limit: limits[stage] }],
  );
  if (stages.length === 0) return [];
  return [
    finding('client-timeout', true, (strings, names) => strings.cutShort(stages, clientTimeout, clientDeadline, names)),
  ];
}

export function explainRun(scenario: Scenario, report: Report): readonly Finding[] {
  const { traffic } = report;
  if (traffic === undefined) return [];
  const config = mainConfig(scenario);
  const { repeatedWrites, unmarked } = traffic;
  return [
    ...rejections(config, traffic),
    ...overload(config, report, traffic),
    ...failuresPassedOn(config, traffic),
    ...earlyTimeouts(scenario, config, traffic),
    ...(repeatedWrites === 0
      ? []
      : [finding('repeated-writes', true, (strings) => strings.repeatedWrites(repeatedWrites))]),
    ...(unmarked === 0 ? [] : [finding('unmarked', true, (strings) => strings.unmarked(unmarked))]),
  ];
}
