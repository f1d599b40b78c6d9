import type { Choice } from '#model/choice.ts';
import type { Millis } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import type { Trace } from '#model/trace.ts';
import { linkId } from '#model/world.ts';
import { momentOf } from '#app/state.ts';
import type { Lab } from '#app/lab.ts';
import { bootNodes } from '#app/run/boot-nodes.ts';
import { inSlices } from '#hosts/event-loop.ts';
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
    for (const line of does.split('; ')) await performLine(lab, parse(line));
    return;
  }
  const { plugin, scenarioId } = lab.store.getState();
  const scenario = varied(trace.scenario, does);
  // Repeating actions takes much code, which the guides of the first load do not need.
  const repeat = async () => inSlices((await import('./plain-run.ts')).playVariation({ plugin, trace, until }, does));
  const played = trace.script.length === 0 ? null : await repeat();
  const again: Trace = {
    version: 1,
    scenario,
    script: played?.script ?? [],
    length: played?.moments.at(-1)!.world.seq ?? 0,
  };
  await lab.openShared(plugin, { trace: again, position: 0, checksum: null }, scenarioId, true);
  await lab.screen.act(lab.run, () => bootNodes(lab.run), undefined);
}

/** A reader who drew the partition may have left the task's client on the other side. */
async function performLine(lab: Lab, choice: Choice): Promise<void> {
  const state = lab.store.getState();
  if (choice.type === 'request' && choice.to !== undefined && state.plugin.protocol.addsClients) {
    const { node, to } = choice;
    if (momentOf(state).world.links[linkId(node, to)]?.cut === true) await lab.choose({ type: 'client', node, to });
  }
  await lab.choose(choice);
}
