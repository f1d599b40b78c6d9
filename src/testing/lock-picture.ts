/** The picture of locks in a scenario of a service, at a time. */
import { initialJudgement, judgeMoment } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { LockPanel } from '#model/panels.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { lessonOf } from './scenario-run.ts';

export function lockPictures(exhibit: Exhibit) {
  return (id: string, time: Millis, changes: Partial<Scenario> = {}): LockPanel => {
    const scenario = { ...lessonOf(exhibit, id).scenario, ...changes };
    let judged = initialJudgement(exhibit, scenario);
    let last: Moment | undefined;
    for (const moment of play(exhibit.protocol, scenario, clockScheduler(scenario), 100_000)) {
      if (moment.world.now > time) break;
      if (last !== undefined) judged = judgeMoment(exhibit, judged, moment, last.world);
      last = moment;
    }
    return exhibit.views.en.panels(last!, judged.observed)[0] as LockPanel;
  };
}
