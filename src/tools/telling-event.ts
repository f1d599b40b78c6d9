/** Chooses the event at which a scenario's picture should show its point. */
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressOn, stopAfter, stopOfMainEvent } from '#testing/narration/presses.ts';

export const MAX_PRESSES = 100;

interface TellingEvent {
  readonly seq: number;
  readonly reason: 'main event' | 'violation' | 'last stop' | 'last round';
}

export async function findTellingEvent(plugin: ProtocolPlugin, preset: ScenarioPreset): Promise<TellingEvent> {
  const { id, violates } = preset;
  if ((await plugin.roundTable?.())?.en.mainEvents?.[id] !== undefined)
    return { seq: await stopOfMainEvent(plugin, id), reason: 'main event' };
  if (violates !== null) return { seq: await stopAfter(plugin, id, [`broken ${violates}`]), reason: 'violation' };
  return findLastStop(plugin, preset);
}

/** The guide's last stop before its first task. Without a guide, it is the scenario's last round. */
async function findLastStop(plugin: ProtocolPlugin, preset: ScenarioPreset): Promise<TellingEvent> {
  const lab = await idleLab(plugin, preset.scenario);
  await beginScenario(lab, plugin, preset);
  const controller = controllerOf(lab);
  const { guide } = controller;
  let seq = 0;
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    const { branch, cursor } = lab.store.getState();
    if (guide?.waits ?? (controller.isConcluded || branch.moments[cursor]!.world.now > preset.until)) break;
    seq = cursor;
    await pressOn(lab);
  }
  lab.dispose();
  return { seq, reason: guide == null ? 'last round' : 'last stop' };
}
