/** Gives a scenario another number of servers. The plugin decides whether its starting state allows that. */
import { listsMembers, withClusterSize } from '#app/play/start/cluster-size.ts';
import { emptyDiskOf } from '#app/play/start/larger.ts';
import { startStrings } from '#app/play/start/strings/en.ts';
import { startWarning } from '#app/play/start/warning.ts';
import { completeStart } from '#app/share/complete-start.ts';
import { problemIn } from '#app/share/scenario.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { castPlan } from './cast-plan.ts';
import { isResized } from './cast.ts';
import { keepMissedLines, missedLinesOf, planOfLines } from './step-list.ts';

/**
 * The plan's lines keep their roles, and `stepsOf` lists what became of each. The roles are those that the servers have
 * in `planned`, for which the plan was written.
 */
export async function resizeScenario(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  size: number,
  planned: Scenario = scenario,
): Promise<Scenario | Sentence> {
  const resized = await resizeStart(plugin, scenario, size);
  if (!('servers' in resized) || !isResized({ plugin, scenario }, { plugin, scenario: resized })) return resized;
  // Settings that list the members give out the roles themselves, and the plan has followed them.
  if (listsMembers(plugin, scenario)) return resized;
  const plan = planOfLines(await inSlices(castPlan({ plugin, scenario: planned }, resized)));
  keepMissedLines(plan, missedLinesOf(planned.plan));
  return { ...resized, plan };
}

/** The lines that `resizeScenario` had to leave out. */
export function leftOutLinesOf({ plan }: Scenario): readonly string[] {
  return missedLinesOf(plan).map(({ at, choices }) => printPlan([[at, choices[0]!]]));
}

/** New servers start empty. If no run could produce that state, they get a copy of another server's disk. */
export async function resizeStart(
  plugin: ProtocolPlugin,
  before: Scenario,
  size: number,
): Promise<Scenario | Sentence> {
  const scenario = withClusterSize(plugin, before, size);
  for (const [id, disk] of Object.entries(scenario.disks)) {
    const problem = problemIn(() => {
      plugin.protocol.format(disk, envOf(plugin.protocol, scenario, id));
      return null;
    });
    if (problem === null) continue;
    const gone = JSON.stringify(disk)
      .split(/\W+/)
      .find((word) => before.servers.indexOf(word) >= scenario.servers.length);
    return gone === undefined ? problem : sentence((language) => startStrings[language].resize.refersTo(id, gone));
  }
  const addServersWith = (disk: Plain): Promise<Scenario> => {
    const added = Object.fromEntries(scenario.servers.slice(before.servers.length).map((id) => [id, disk]));
    return completeStart(plugin, { ...scenario, disks: { ...scenario.disks, ...added } });
  };
  // The verdict on the ends of logs needs their common beginning on every server.
  const prefix = (await plugin.startModel?.())?.origin === undefined ? {} : emptyDiskOf(before);
  const empty = await (Object.keys(prefix).length > 0 ? addServersWith(prefix) : completeStart(plugin, scenario));
  const warning = await startWarning(plugin, empty);
  if (warning === null || (await startWarning(plugin, before)) !== null) return empty;
  for (const disk of Object.values(scenario.disks)) {
    const copied = await addServersWith(disk);
    if ((await startWarning(plugin, copied)) === null) return copied;
  }
  return warning;
}
