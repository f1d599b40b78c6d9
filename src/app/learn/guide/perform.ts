import type { Millis } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import type { Lab } from '#app/lab.ts';
import { bootNodes } from '#app/run/boot-nodes.ts';
import { resultInSlices } from './in-slices.ts';
import { playPermitted } from './plain-run.ts';
import { isVariation, varied } from './variation.ts';

/** The guided run as it was opened, and the time at which it ends. */
export interface GuidedTrace {
  readonly trace: Trace;
  readonly until: Millis;
}

/**
 * Performs an action whose names have been filled in. It either applies plan lines or restarts the run with changes.
 */
export async function performAction(lab: Lab, does: string, { trace, until }: GuidedTrace): Promise<void> {
  if (!isVariation(does)) {
    for (const line of does.split('; ')) await lab.choose(parse(line));
    return;
  }
  const { plugin, scenarioId } = lab.store.getState();
  const scenario = varied(trace.scenario, does);
  if (trace.script.length === 0) await lab.open(plugin, scenario, scenarioId);
  else {
    const { script, moments } = await resultInSlices(playPermitted(plugin, { ...trace, scenario }, until));
    const again: Trace = { version: 1, scenario, script, length: moments.length - 1 };
    await lab.openShared(plugin, { trace: again, position: 0, checksum: null }, scenarioId);
  }
  await lab.screen.act(lab.run, () => bootNodes(lab.run), undefined);
}
