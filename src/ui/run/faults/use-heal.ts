import { healChoices } from '#app/play/faults/heal.ts';
import { commandToEnd } from '#app/run/live-state.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import { followerOf } from '#ui/shared/hooks/use-live.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

/** The Heal button. With attached programs, it also ends the faults that apply to all messages of a type. */
export function useHeal(): { readonly canHeal: boolean; readonly heal: () => void } {
  const controller = useController();
  const isExercise = useControl(({ exercise }) => exercise !== null);
  const canHeal = useLabState(
    ({ branch, cursor, live }) => healChoices(branch, cursor, isExercise).length + (live?.standing.length ?? 0) > 0,
  );
  const heal = async (): Promise<void> => {
    const { branch, cursor, live } = controller.lab.store.getState();
    // Programs get one command at a time. Their clock stops meanwhile, so that the repairs are one round.
    const resume = live === undefined ? null : controller.lab.screen.suspend();
    await controller.act(healChoices(branch, cursor, isExercise), true);
    for (const command of new Set(live?.standing.map(commandToEnd))) await followerOf(controller.lab).ask(command);
    resume?.();
  };
  return { canHeal, heal: () => void heal() };
}
