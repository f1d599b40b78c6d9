/** Returns a function that gives the lock panel of a scenario at a given time. */
import { initialCheckState, checkMoment } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';

export function lockPictures(plugin: ProtocolPlugin) {
  return (id: string, time: Millis, changes: Partial<Scenario> = {}): LockPanel => {
    const scenario = { ...presetOf(plugin, id).scenario, ...changes };
    let checkState = initialCheckState(plugin, scenario);
    let last: Moment | undefined;
    for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), 100_000)) {
      if (moment.world.now > time) break;
      if (last !== undefined) checkState = checkMoment(plugin, checkState, moment, last.world);
      last = moment;
    }
    return plugin.views.en.panels(last!, checkState.observed)[0] as LockPanel;
  };
}
