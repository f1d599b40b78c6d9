/** Opens and closes the editor of the start. Everything else in this folder is loaded on demand. */
import { useControl, useController } from '#ui/run/use-controller.ts';
import { useLab } from '#ui/shared/use-lab.ts';

export function useStartEditing() {
  const lab = useLab();
  const controller = useController();
  const row = useControl(({ mode }) => (mode.kind === 'editing-start' ? mode.row : null));
  const isOffered = useControl(({ can }) => can.editStart);
  return {
    isOffered,
    row,
    toggle: (): void => controller.editStart(row === null ? 0 : null),
    /** Before the first round, an empty cell opens the editor at its row. */
    openAt: (target: EventTarget): void => {
      const { branch, cursor } = lab.store.getState();
      const cell = (target as Element).closest('[role=gridcell]:not([data-state])');
      const node = cell?.closest('[role=row]')?.querySelector<HTMLElement>('[data-node]')?.dataset['node'];
      const place = branch.scenario.servers.indexOf(node ?? '');
      if (place >= 0 && branch.moments[cursor]!.world.now === 0) controller.editStart(place);
    },
  };
}
