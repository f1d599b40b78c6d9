/** The part of a run that the user has chosen to see. The same choice gives the same object, which keys other caches. */
import type { Branch } from '#app/run/branch.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Focus } from '#model/focus.ts';
import { useLabState, useTimeline } from '#ui/shared/use-lab.ts';

const known = new WeakMap<Branch['moments'], { readonly id: string; readonly focus: Focus | null }>();

export function focusOf({ plugin, scenario, moments }: Branch, id: string | null): Focus | null {
  if (id === null) return null;
  const cached = known.get(moments);
  if (cached?.id === id && cached.focus !== null) return cached.focus;
  const focus = plugin.views[FIXED_LANGUAGE].focus?.focusOn(id, scenario, moments) ?? null;
  known.set(moments, { id, focus });
  return focus;
}

export function useFocus(): Focus | null {
  return focusOf(
    useLabState((state) => state.branch),
    useTimeline((state) => state.focus),
  );
}
