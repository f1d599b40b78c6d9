/** From what is decided to the moment that decided it: there stands why, which copies were enough and by which rule. */
import type { Fact } from '#model/protocol.ts';
import type { View } from '#model/view.ts';
import type { LabState } from '#app/state.ts';
import { useLab, useView } from '#ui/shared/use-lab.ts';
import { DECIDED } from '#ui/shared/tips/use-tip.ts';

/** Travels there from an element of a panel, if it is of something decided. */
export function useToDecision(): (target: EventTarget) => void {
  const lab = useLab();
  const view = useView();
  return (target) => {
    const mark = (target as Element).closest<HTMLElement | SVGElement>(DECIDED);
    const seq = mark === null ? null : decidedAt(lab.store.getState(), view, mark.dataset);
    if (seq !== null) lab.seek(seq);
  };
}

/** When something was decided that is known by its name, or by its time in ms. null: not up to the moment on screen. */
export function decidedAt(
  { branch, cursor }: Pick<LabState, 'branch' | 'cursor'>,
  view: View,
  { decision, decided }: { readonly decision?: string; readonly decided?: string },
): number | null {
  for (let seq = 0; seq <= cursor; seq++) {
    const { effects, world } = branch.moments[seq]!;
    if (decided !== undefined && world.now !== Number(decided)) continue;
    const names = effects.flatMap((effect) => (effect.type === 'fact' ? (nameOf(effect.fact, view) ?? []) : []));
    if (decided === undefined ? names.includes(decision!) : names.length > 0) return seq;
  }
  return null;
}

function nameOf(fact: Fact, view: View): string | null {
  return view.decision?.(fact) ?? (fact.type === 'decides' ? String(fact.slot) : null);
}
