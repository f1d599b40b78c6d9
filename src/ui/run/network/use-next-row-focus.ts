/** When a pressed action disappears with its row, the same action of the next row takes the focus. */
import { useLayoutEffect, useRef, type ComponentProps, type MouseEvent } from 'react';
import { isNowhere } from '#ui/shared/keyboard/focus.ts';
import { focusOn } from '#ui/shared/keyboard/reached.ts';

interface Press {
  readonly button: HTMLElement;
  readonly following: readonly HTMLElement[];
  readonly byPointer: boolean;
}

/** Returns the props of the list's element. After the last row the focus goes to the first, or else to the heading. */
export function useNextRowFocus(): ComponentProps<'div'> {
  const ref = useRef<HTMLDivElement>(null);
  const press = useRef<Press>(null);
  const buttonsLike = ({ dataset }: HTMLElement): readonly HTMLElement[] => [
    ...ref.current!.querySelectorAll<HTMLElement>(`[data-action=${dataset['action']}]`),
  ];
  useLayoutEffect(() => {
    if (press.current === null || press.current.button.isConnected) return;
    const { button, following, byPointer } = press.current;
    press.current = null;
    if (!isNowhere()) return;
    const candidates = [...following, ...buttonsLike(button)];
    const next = candidates.find(({ isConnected }) => isConnected) ?? ref.current!.querySelector('h2')!;
    focusOn(next, byPointer);
    if (!byPointer) next.scrollIntoView({ block: 'nearest' });
  });
  const onClickCapture = ({ target, detail }: MouseEvent): void => {
    const button = (target as Element).closest<HTMLElement>('[data-action]');
    if (button === null) return;
    const all = buttonsLike(button);
    press.current = { button, following: all.slice(all.indexOf(button) + 1), byPointer: detail > 0 };
  };
  return { ref, onClickCapture };
}
