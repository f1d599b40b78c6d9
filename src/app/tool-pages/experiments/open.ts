/** Opens the run of an experiment at the event that shows its result, or the runs of two systems side by side. */
import { openBeside } from '#app/play/compare/start.ts';
import type { Lab } from '#app/lab.ts';
import type { Shared } from '#app/share/shared.ts';
import { traceUntil } from '#model/trace.ts';
import { playOrWait } from '#app/play/compare/play-or-wait.ts';
import type { Cell } from './suite.ts';

function sharedOf({ scenario, length }: Cell, position: number, about: string): Shared {
  return { trace: traceUntil(scenario, [], length), position, checksum: null, about };
}

/** `about` describes the run in the user's language. */
export async function openCell(lab: Lab, cell: Cell, about: string): Promise<void> {
  await lab.openShared(cell.plugin, sharedOf(cell, cell.seq, about), null);
}

/** Opens two runs side by side, both from the start. */
export async function openCells(lab: Lab, first: Cell, second: Cell, about: string): Promise<void> {
  await lab.openShared(first.plugin, sharedOf(first, 0, about), null);
  const task = async (): Promise<void> => {
    const { comparison } = await openBeside(lab, second.plugin, sharedOf(second, 0, about));
    await comparison.show([0, 0], 0);
  };
  await lab.screen.act(lab.run, task, undefined);
  await playOrWait(lab);
}
