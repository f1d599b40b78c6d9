/** Rejects settings with which a server cannot start, and plans that are too large. Saved runs are not checked, so that they always open. */
import { completeSettings, envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { TextError, type Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { assemble, newNameErrors, type Assembled, type ScenarioParts } from './scenario.ts';
import { detailed } from './strings/strings.ts';

interface Setup {
  readonly plugin: ProtocolPlugin;
  readonly scenario: Scenario;
}

/** Returns null if the run can start. Any other exception in a node is left for the run to report. */
export function startProblem({ plugin: { protocol, planProblem }, scenario }: Setup): Sentence | null {
  if (scenario.sites && !protocol.takesSites) return detailed((strings) => strings.sites.unsupported);
  try {
    for (const server of scenario.servers) {
      const [env, disk] = [envOf(protocol, scenario, server), scenario.disks[server]];
      protocol.boot(env, disk === undefined ? null : protocol.format(disk, env), 0);
    }
    return planProblem?.({ ...scenario, config: completeSettings(protocol, scenario.config) }) ?? null;
  } catch (error) {
    return error instanceof TextError ? error.said : null;
  }
}

/** Like `assemble`, for a scenario that the user is setting up now. */
export function assembleNew(plugin: ProtocolPlugin, parts: ScenarioParts): Assembled {
  const { scenario, loadErrors: others } = assemble(plugin, parts);
  const loadErrors = [...newNameErrors(scenario), ...others];
  const detail = loadErrors.length === 0 ? startProblem({ plugin, scenario }) : null;
  return { scenario, loadErrors: detail === null ? loadErrors : [{ kind: 'impossible-settings', detail }] };
}
