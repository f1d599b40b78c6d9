/** Does a fault: a choice is recorded in the run, anything that needs an answer first asks in a dialog. */
import type { Fault } from '#app/faults/faults.ts';
import type { Lab } from '#app/lab.ts';
import { followerOf } from '#ui/shared/hooks/use-live.ts';

export function perform(lab: Lab, { does, refused }: Fault): void {
  if (refused !== null) return;
  if ('choice' in does) void lab.choose(does.choice);
  else if ('command' in does) void followerOf(lab).ask(does.command);
  else lab.openDialog(does.dialog);
}
