/** Finds the scenario in which a new version of the code repeats the run on screen. */
import { counterpart, kindOf } from '#app/play/repeat/counterpart.ts';
import { forProtocol, type Translated } from '#app/play/compare/other-protocol.ts';
import { slices } from '#hosts/event-loop.ts';
import type { Branch } from '#app/run/branch.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { nextMoment } from '#app/run/simulate.ts';
import { refusal } from '#kernel/permits.ts';
import { permittedScript } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { printPlan } from '#model/text.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { wasPlanned, type World } from '#model/world.ts';

const textOf = (scenario: Scenario | undefined): string => JSON.stringify({ ...scenario, protocol: '' });

/** Returns null if the run cannot be repeated, because the edit removed or renamed its scenario. */
export function samePlan(branch: Branch, scenarioId: string | null, plugin: ProtocolPlugin): Translated | null {
  const presetIn = ({ scenarios }: ProtocolPlugin): ScenarioPreset | undefined =>
    scenarios.find(({ id }) => id === scenarioId);
  const preset = presetIn(plugin);
  if (scenarioId !== null && preset === undefined) return null;
  // The user has edited this scenario in the file.
  if (preset !== undefined && textOf(preset.scenario) !== textOf(presetIn(branch.plugin)?.scenario))
    return { plugin, scenario: preset.scenario, leftOut: [] };
  const { scenario } = branch;
  const { clients } = plugin.scenarios[0]!.scenario;
  const resized: Scenario = {
    ...scenario,
    ...plugin.protocol.nodes?.(scenario.config),
    ...((clients.length === 0) !== (scenario.clients.length === 0) && { clients }),
  };
  const translated = forProtocol({ plugin: branch.plugin, scenario: resized }, plugin, true);
  const off = scenario.off.filter((rule) => plugin.rules.some(({ id }) => id === rule));
  const disks = Object.fromEntries(Object.entries(scenario.disks).filter(([id]) => resized.servers.includes(id)));
  return { ...translated, scenario: { ...translated.scenario, off, disks } };
}

/** The plan's lines that the run has reached, each with the world before it. */
function playedLines({ moments, scenario }: Branch): readonly { line: Planned; was: World; isRefused: boolean }[] {
  return moments.slice(1).flatMap(({ world, refused }, i) => {
    const was = moments[i]!.world;
    if (!wasPlanned(world, was)) return [];
    return { line: scenario.plan[world.planned - 1]!, was, isRefused: refused !== null && refused.kind !== 'skipped' };
  });
}

/** The plan's lines that struck a message, each with its link and type, and how many such messages had arrived before. */
function targetsIn(branch: Branch) {
  const arrivals = branch.moments.map(({ packet }) => packet && kindOf(branch, packet));
  return playedLines(branch).flatMap(({ line, was }) => {
    const [, choice] = line;
    const packet = was.packets.find(({ id }) => 'packet' in choice && id === choice.packet);
    if (packet === undefined) return [];
    const kind = kindOf(branch, packet);
    return { line, was, kind, earlier: arrivals.slice(0, was.seq + 1).filter((one) => one === kind).length };
  });
}

/**
 * An edit that sends more or fewer messages changes their numbers and delays. So a plan line finds its message by link and
 * type, and moves forward if that message is about to arrive. It is left out if it would strike a different one.
 */
export async function withSameMessages(branch: Branch, setup: Translated, maxEvents: number): Promise<Translated> {
  const { protocol } = setup.plugin;
  const pause = slices();
  const arrived = new Map<string, number>();
  let { scenario, leftOut } = setup;
  let targets = targetsIn(branch).filter(({ line }) => scenario.plan.includes(line));
  let world = initialWorld(protocol, scenario);
  while (targets.length > 0 && world.seq < maxEvents) {
    const next = permittedScript(protocol, scenario, branch.script)(world);
    if (next === null) break;
    const [at, choice] = next;
    const arriving = world.packets.find(({ id }) => choice.type === 'deliver' && id === choice.packet);
    const target = targets.find(({ line, kind, earlier }) =>
      arriving === undefined
        ? choice.type === 'plan' && line === scenario.plan[world.planned]
        : kind === kindOf(setup, arriving) && earlier === (arrived.get(kind) ?? 0),
    );
    if (target === undefined) {
      const moment = nextMoment({ ...setup, scenario }, world, next);
      const kind = moment.packet && kindOf(setup, moment.packet);
      if (kind !== null) arrived.set(kind, (arrived.get(kind) ?? 0) + 1);
      ({ world } = moment);
      await pause();
      continue;
    }
    const { line, was } = target;
    const match = counterpart(line[1], { ...branch, world: was }, { ...setup, world });
    const plan = scenario.plan.filter((other) => other !== line);
    targets = targets.filter((other) => other !== target);
    if (match !== null) scenario = { ...scenario, plan: plan.toSpliced(world.planned, 0, [at, match]) };
    else if (refusal(scenario, world, line[1], protocol) === null) {
      scenario = { ...scenario, plan };
      leftOut = [...leftOut, printPlan([line]).trim()];
    }
  }
  return { ...setup, scenario, leftOut };
}

/** The plan's lines that the new run refused. Only those that name a message count if the old run refused them too. */
export function refusedLines(branch: Branch, old: Branch): readonly string[] {
  const refusedIn = (one: Branch) => playedLines(one).flatMap(({ line, isRefused }) => (isRefused ? [line] : []));
  const known = refusedIn(old).map((line) => printPlan([line]));
  const fresh = refusedIn(branch).filter((line) => 'packet' in line[1] || !known.includes(printPlan([line])));
  return [...new Set(fresh.map((line) => printPlan([line]).trim()))];
}
