/** Adds faults to runs and removes them again, to test by replay which faults a failure depends on. */
import { Rng } from '#base/rng.ts';
import type { PropertyResult } from '#checks/property-states.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { RunRecord } from '#library/record.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Exemption } from '#model/property.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';

export interface TimedRun {
  readonly scenario: Scenario;
  readonly until: Millis;
}

type TimedFailure = PropertyResult & { readonly at: Millis | null };

const MAX_EVENTS = 2_000;

export function failuresOf(plugin: ProtocolPlugin, { scenario, until }: TimedRun): readonly TimedFailure[] {
  const record = new RunRecord(plugin, scenario);
  for (const moment of play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), MAX_EVENTS))
    record.add(moment);
  return record.verdicts().results.flatMap((result) => {
    const { failure } = result;
    return failure === null ? [] : [{ ...result, at: failure.seq === null ? null : record.timeOf(failure.seq) }];
  });
}

function withLines({ scenario, until }: TimedRun, at: Millis, lines: readonly string[]): TimedRun {
  const added = parsePlan(lines.map((line) => `${at} ${line}`).join('\n'));
  return { scenario: { ...scenario, plan: [...scenario.plan, ...added].toSorted(([a], [b]) => a - b) }, until };
}

/** Draws a time before `limit` at which the plan does nothing else, so that the time identifies the added fault. */
function draw({ scenario }: TimedRun, limit: Millis, seed: number) {
  const rng = new Rng(seed);
  let at = 1 + rng.below(Math.max(1, limit - 1));
  while (scenario.plan.some(([time]) => time === at)) at += 1;
  const node = rng.pick([...scenario.servers, ...scenario.clients]);
  return { rng, at, node, server: rng.pick(scenario.servers) };
}

/** Returns a run with a fault that is undone in the same millisecond, and the same run without it. */
export function withUndoneFault(run: TimedRun, limit: Millis, seed: number) {
  const { rng, at, node, server } = draw(run, limit, seed);
  const link = `${server}>${rng.pick([...run.scenario.servers, ...run.scenario.clients].filter((id) => id !== server))}`;
  const [faulty, plain = []] = rng.pick<readonly (readonly string[])[]>([
    [
      [`crash ${server}`, `backup ${server}`, `restart ${server} from backup`],
      [`crash ${server}`, `restart ${server}`],
    ],
    [[`pause ${node}`, `resume ${node}`]],
    [[`hold ${link}`, `release ${link}`]],
    [[`slow ${link} 5s`, `slow ${link} off`]],
  ]);
  return { faulty: withLines(run, at, faulty!), plain: withLines(run, at, plain) };
}

/** Crashes and restarts a server, with or without its disk, before anything else has happened. */
export function withEarlyRestart({ scenario, until }: TimedRun, seed: number): TimedRun {
  const rng = new Rng(seed);
  const server = rng.pick(scenario.servers);
  const later = scenario.plan.map(([at, choice]) => [Math.max(at, 1), choice] as const);
  const disk = scenario.disks[server] === undefined ? rng.pick(['', ' empty']) : '';
  const lines = [`crash ${server}`, `restart ${server}${disk}`];
  return withLines({ scenario: { ...scenario, plan: later }, until }, 0, lines);
}

/** Adds a fault that can do damage. */
export function withRandomFault(run: TimedRun, limit: Millis, seed: number): TimedRun {
  const { rng, at, node, server } = draw(run, limit, seed);
  const faults = [
    () => withLines(run, at, [`crash ${server}`, `restart ${server} empty`]),
    () =>
      withLines(withLines(run, rng.below(at), [`backup ${server}`]), at, [
        `crash ${server}`,
        `restart ${server} from backup`,
      ]),
    () => withLines(run, at, [`crash ${server}`, `restart ${server}`]),
    () => withLines(withLines(run, at, [`pause ${node}`]), at + 1 + rng.below(300), [`resume ${node}`]),
    () => withLines(run, at, [`clock ${node} jump ${1 + rng.below(5_000)}ms`]),
  ];
  return rng.pick(faults)();
}

export function withChange({ scenario, until }: TimedRun, change: Partial<Scenario>): TimedRun {
  return { scenario: { ...scenario, ...change }, until };
}

/** Returns a run in which a server loses data in the second half of the time, and one in which it only restarts. */
export function withDataLoss(run: TimedRun, limit: Millis, server: NodeId, seed: number) {
  const rng = new Rng(seed);
  const at = Math.max(1, limit - 1 - rng.below(1 + Math.floor(limit / 2)));
  const saved = withLines(run, rng.below(Math.ceil(at / 2)), [`backup ${server}`]);
  const [crash, restart] = [`crash ${server}`, `restart ${server}`];
  const lines = rng.pick([
    [crash, `${restart} empty`],
    [crash, `${restart} empty`],
    [crash, `${restart} from backup`],
    [`${crash} lose 3`, restart],
  ]);
  return { faulty: withLines(saved, at, lines), plain: withLines(saved, at, [crash, restart]) };
}

/**
 * The `known` violations that recur in this run, at the same time and with the same details, but are now excused. That is
 * right only if the run fails even with all rules on, because then each of two causes would have been enough.
 */
export function hiddenViolations(
  plugin: ProtocolPlugin,
  run: TimedRun,
  known: () => readonly TimedFailure[],
): readonly TimedFailure[] {
  // A run that does not offer linearizability cannot violate it, whatever the cause.
  const isOffered = (name: string) => name !== 'linearizability' || plugin.guarantee(run.scenario) === 'linearizable';
  const excused = failuresOf(plugin, run).filter(({ name, state }) => state !== 'violated' && isOffered(name));
  const violated = excused.length === 0 ? [] : known().filter(({ state }) => state === 'violated');
  const hidden = excused.filter((one) => violated.some((other) => isSameFailure(one, other)));
  return run.scenario.off.length === 0 ? hidden : absentWithAllRules(plugin, run, hidden);
}

/** The failures that a setting excuses although they are what the switched-off rule would have prevented. */
export function excusedByMistake(plugin: ProtocolPlugin, run: TimedRun): readonly TimedFailure[] {
  const guarded = plugin.rules.flatMap(({ id, guards }) => (run.scenario.off.includes(id) ? guards : []));
  const failures = failuresOf(plugin, run);
  if (failures.some(({ state }) => state === 'violated')) return [];
  const excused = failures.filter(({ name, exemption }) => exemption?.at === null && guarded.includes(name));
  return absentWithAllRules(plugin, run, excused);
}

function absentWithAllRules(
  plugin: ProtocolPlugin,
  run: TimedRun,
  failures: readonly TimedFailure[],
): readonly TimedFailure[] {
  const remaining = failures.length === 0 ? [] : failuresOf(plugin, withChange(run, { off: [] }));
  return failures.filter(({ name }) => !remaining.some((other) => other.name === name));
}

/** Removes the fault that an exemption names. A replaced disk becomes an ordinary restart. */
function withoutFault({ scenario, until }: TimedRun, { kind, at }: Exemption): TimedRun {
  const plan = scenario.plan.flatMap(([time, choice]): Scenario['plan'] => {
    if (time !== at) return [[time, choice]];
    if (kind.endsWith('-disk'))
      return [[time, choice.type === 'restart' ? { type: 'restart', node: choice.node } : choice]];
    return choice.type === 'request' && scenario.clients.includes(choice.node) && kind !== 'operator'
      ? [[time, choice]]
      : [];
  });
  return { scenario: { ...scenario, plan }, until };
}

/** A line that says which failure it is and what excuses it, for the messages of tests. */
export function describeFailure({ name, at, exemption }: TimedFailure): string {
  return `${name} at ${at} ms, excused by ${JSON.stringify(exemption)}`;
}

/** The failures that are excused by a fault although a replay without it shows them too, with the same details. */
export function falseExcuses(plugin: ProtocolPlugin, run: TimedRun): readonly TimedFailure[] {
  return failuresOf(plugin, run).filter((one) => {
    const { exemption } = one;
    if (exemption?.at == null || !run.scenario.plan.some(([time]) => time === exemption.at)) return false;
    return failuresOf(plugin, withoutFault(run, exemption)).some((other) => isSameFailure(one, other));
  });
}

/** Leaves out the parameters in which a property reports its own excuse. */
const detailsOf = ({ failure }: TimedFailure): string =>
  JSON.stringify({ ...failure!.params, fault: null, reason: null, excuse: null, cause: null });

function isSameFailure(one: TimedFailure, other: TimedFailure): boolean {
  return one.name === other.name && one.at === other.at && detailsOf(one) === detailsOf(other);
}
