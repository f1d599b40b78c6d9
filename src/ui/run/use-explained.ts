/** Lets a picture outline the cells that the open answer to Why? speaks of. */
import { useStore } from 'zustand';
import { whyOf } from '#app/play/stepping/why-state.ts';
import type { NodeId } from '#model/protocol.ts';
import type { CellPlace } from '#model/story/story.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/** Returns a function that gives a cell of this node its `data-explained` attribute. */
export function useExplained(node: NodeId): (column: CellPlace['column']) => true | undefined {
  const cells = useStore(whyOf(useLab()), ({ answer }) => answer?.cells);
  return (column) => cells?.some((cell) => cell.node === node && cell.column === column) || undefined;
}

/** The `data-unrelated` attribute of a row, which is dimmed while the answer speaks only of other rows. */
export function useUnrelated(node: NodeId): true | undefined {
  const cells = useStore(whyOf(useLab()), ({ answer }) => answer?.cells) ?? [];
  return (cells.length > 0 && cells.every((cell) => cell.node !== node)) || undefined;
}
