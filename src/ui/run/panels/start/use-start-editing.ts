/** Opens and closes the editor of the start. Everything else in this folder is loaded on demand. */
import { useStore } from 'zustand';
import { editedRowOf } from '#app/play/start/editing.ts';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

export function useStartEditing() {
  const lab = useLab();
  const store = editedRowOf(lab);
  const [row, comparison] = [useStore(store), useComparison()];
  const isOffered =
    useLabState(({ plugin, embedded, presenting }) => plugin.startModel !== undefined && !embedded && !presenting) &&
    comparison === null;
  return {
    isOffered,
    row: isOffered ? row : null,
    toggle: (): void => store.setState(row === null ? 0 : null, true),
    /** Before the first round, an empty cell opens the editor at its row. */
    openAt: (target: EventTarget): void => {
      const { branch, cursor } = lab.store.getState();
      const cell = (target as Element).closest('[role=gridcell]:not([data-state])');
      const node = cell?.closest('[role=row]')?.querySelector<HTMLElement>('[data-node]')?.dataset['node'];
      const place = branch.scenario.servers.indexOf(node ?? '');
      if (isOffered && place >= 0 && branch.moments[cursor]!.world.now === 0) store.setState(place, true);
    },
  };
}
