/** Gives React access to the controller of the run screen. */
import { useLayoutEffect, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { controllerOf, type Controller } from '#app/play/stepping/controller.ts';
import { useLab } from '#ui/shared/use-lab.ts';

export function useController(): Controller {
  return controllerOf(useLab());
}

/** Re-renders when the selected value changes. The comparison is shallow. */
export function useControl<T>(selector: (controller: Controller) => T): T {
  const controller = useController();
  const select = useShallow(selector);
  return useSyncExternalStore(controller.subscribe, () => select(controller));
}

export function useOpenQuestion(): boolean {
  return useControl(({ isAsking }) => isAsking);
}

/** While a question is open, style sheets hide all conclusions (see `page.css`). */
export function useHiddenAnswers(isAsking: boolean): void {
  useLayoutEffect(() => {
    if (!isAsking) return;
    document.documentElement.toggleAttribute('data-question', true);
    return () => document.documentElement.removeAttribute('data-question');
  }, [isAsking]);
}
