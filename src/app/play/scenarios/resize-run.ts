/** Changes the number of servers of the run on screen. The plugin decides whether its starting state allows that. */
import type { Lab } from '#app/lab.ts';
import { problemIn } from '#app/share/scenario.ts';
import type { Problem } from '#app/state.ts';
import { sentence, sentenceIn, type Sentence } from '#model/sentence.ts';
import { foundersOf, listsMembers, withClusterSize } from '#app/play/start/cluster-size.ts';
import { emptyDiskOf } from '#app/play/start/larger.ts';
import { startNodes } from './open-scenario.ts';
import { completeStart } from '#app/share/complete-start.ts';
import { keepLeftOutFacts } from '#app/share/left-out-facts.ts';
import { canonical } from '#base/fingerprint.ts';
import { joinSentences } from '#base/prose.ts';
import { envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { splitsAlike } from '#app/play/start/regroup.ts';
import { startStrings } from '#app/play/start/strings/en.ts';
import { translatePlan } from '#app/play/start/translate-plan.ts';
import { startWarning } from '#app/play/start/warning.ts';

/**
 * Restarts the run, paused, in a way that can be undone. Shows the reason if that is not possible. It resizes the original
 * scenario, so whatever a smaller cluster had to leave out comes back in a larger one.
 */
export async function resizeRun(lab: Lab, size: number): Promise<void> {
  const { plugin, branch, original } = lab.store.getState();
  const base = withChangesOf(plugin, original.scenario, branch.scenario);
  const originalSize = foundersOf(plugin, base).length;
  const hasOriginalSettings = canonical(base.config) === canonical(original.scenario.config);
  const result = size === originalSize && hasOriginalSettings ? base : await resizeStart(plugin, base, size);
  if (!('servers' in result))
    return lab.showProblem((language) => {
      const { title, advice } = startStrings[language].resize;
      return { kind: 'choice', title: title(size), detail: joinSentences([sentenceIn(result, language), advice]) };
    });
  // The names in the user's own plan are meant literally, and listed members have already been renamed.
  const keepsNames = original.scenarioId === null || size === originalSize || listsMembers(plugin, base);
  const scenario = keepsNames ? result : { ...result, plan: translatePlan(plugin, original.scenario, result) };
  keepLeftOutFacts(original.scenario, scenario);
  await lab.screen.act(lab.run, () => lab.run.restartFrom(scenario, original), undefined);
  await startNodes(lab);
  const leftOut = base.plan.length - scenario.plan.length;
  const clusterOf = (one: Scenario) => ({ plan: one.plan, servers: foundersOf(plugin, one) });
  const splitsDifferently = !splitsAlike(clusterOf(base), clusterOf(scenario));
  const hadActions = branch.script.length > 0;
  if (leftOut <= 0 && !splitsDifferently && !hadActions) return;
  lab.showProblem((language) => {
    const strings = startStrings[language].resize;
    const notice = (title: string, ...sentences: string[]): Problem => ({
      kind: 'choice',
      title,
      detail: joinSentences(hadActions ? [...sentences, strings.withoutActions] : sentences),
    });
    if (leftOut > 0) return notice(strings.shortened, strings.leftOut(leftOut, originalSize));
    return splitsDifferently
      ? notice(strings.changed, strings.splitsDifferently(originalSize))
      : notice(strings.restarted);
  });
}

/** The original with the rules and settings that the user has changed, but without the effects of earlier resizing. */
function withChangesOf(plugin: ProtocolPlugin, original: Scenario, changed: Scenario): Scenario {
  const { servers, clients, stopped, disks, plan } = original;
  if (changed.servers.length === servers.length && changed.disks === disks) return { ...changed, plan };
  const resized = withClusterSize(plugin, original, foundersOf(plugin, changed).length).config;
  const settings = Object.keys({ ...original.config, ...changed.config }).flatMap((key) => {
    const value = (changed.config[key] === resized[key] ? original : changed).config[key];
    return value === undefined ? [] : [[key, value] as const];
  });
  return {
    ...changed,
    servers,
    clients,
    ...(stopped && { stopped }),
    disks,
    plan,
    config: Object.fromEntries(settings),
  };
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
