/** Makes the stage a single tab stop. Arrow keys move the focus, and fault shortcuts apply to the focused element. */
import { useLayoutEffect, useRef, useState, type FocusEvent, type KeyboardEvent, type RefObject } from 'react';
import { perform } from '#ui/run/faults/perform.ts';
import { faultsOf, type FaultTarget } from '#ui/run/faults/target.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { singleKeyOf } from '#ui/shared/keyboard/layout.ts';
import { stopAfter, targetOfKey, type TabStop } from './stops.ts';

interface Roving {
  /** The key of the stop that Tab reaches. */
  readonly tabbable: string;
  readonly onFocus: (event: FocusEvent) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

export function useRoving(
  root: RefObject<SVGSVGElement | null>,
  stops: readonly TabStop[],
  selected: string | null,
  select: (target: FaultTarget) => void,
): Roving {
  const lab = useLab();
  const [current, setCurrent] = useState('');
  const focused = useRef<string | null>(null);
  /** True if the focus moved because a message arrived, and not because of the user. */
  const inherits = useRef(false);
  const tabbable = [selected, current].find((key) => stops.some((stop) => stop.key === key)) ?? stops[0]?.key ?? '';
  const focus = (key: string) => root.current?.querySelector<SVGElement>(`[data-key="${CSS.escape(key)}"]`)?.focus();
  useLayoutEffect(() => {
    // A delivered message disappears along with its focus, so move the focus to its receiver.
    const gone = focused.current;
    if (gone === null || stops.some(({ key }) => key === gone)) return;
    focused.current = null;
    const target = targetOfKey(gone);
    const heir = target.type === 'packet' ? /^.*>(.*)#/.exec(target.packet)?.[1] : undefined;
    if (document.activeElement !== document.body) return;
    inherits.current = true;
    focus(heir === undefined ? tabbable : `node ${heir}`);
    inherits.current = false;
  });
  return {
    tabbable,
    onFocus: (event) => {
      const key = (event.target as SVGElement).dataset['key'];
      focused.current = key ?? null;
      if (key === undefined) return;
      setCurrent(key);
      // An open card follows the focus, except that a delivered message's card stays open so that it can still be read.
      if (selected !== null && selected !== key && !inherits.current) select(targetOfKey(key));
    },
    onKeyDown: (event) => {
      const key = (event.target as SVGElement).dataset['key'];
      if (key === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      const next = event.shiftKey ? null : stopAfter(stops, key, event.key);
      const state = lab.store.getState();
      const target = targetOfKey(key);
      const wanted = singleKeyOf(event).toLowerCase();
      const fault =
        state.preferences.keys && !event.shiftKey
          ? faultsOf(state, target).find((candidate) => candidate.key?.toLowerCase() === wanted)
          : undefined;
      if (next !== null) focus(next);
      else if (fault !== undefined) perform(lab, fault);
      else if (event.key === 'Enter' || event.key === ' ') select(target);
      else return;
      event.preventDefault();
      event.stopPropagation();
    },
  };
}
