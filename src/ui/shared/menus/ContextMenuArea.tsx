/**
 * An area with a context menu, which a right click, a long press, Shift+F10 and the Menu key all open. The area must not
 * be mounted again when the menu's code arrives, so Base UI's trigger is a hidden element beside it.
 */
import type { ContextMenu } from '@base-ui/react/context-menu';
import { useEffect, useRef, type ComponentProps, type MouseEvent, type ReactNode, type TouchEvent } from 'react';
import { loadMenuParts, MenuPartsContext, type MenuParts } from './menu-parts.ts';
import { useLazyMenu } from './use-lazy-menu.ts';

const LONG_PRESS_MS = 500;
/** A finger that moves further than this is dragging. */
const LONG_PRESS_TOLERANCE_PX = 10;

type Position = Pick<MouseEvent, 'clientX' | 'clientY'>;

export interface ContextMenuAreaProps extends ComponentProps<'div'> {
  readonly popup: (Menu: MenuParts) => ReactNode;
  readonly onOpenChange: (isOpen: boolean) => void;
}

export function ContextMenuArea({ popup, onOpenChange, ...area }: ContextMenuAreaProps) {
  const { code: Menu, trigger, isWaiting, open } = useLazyMenu<MenuParts, HTMLDivElement>(loadMenuParts);
  // Lifting the finger after a long press looks like a click outside the menu.
  const isFromLongPress = useRef(false);
  useEffect(() => {
    const onPress = (): void => void (isFromLongPress.current = false);
    addEventListener('pointerdown', onPress, true);
    return () => removeEventListener('pointerdown', onPress, true);
  }, []);
  const openAt = ({ clientX, clientY }: Position): void =>
    open(new PointerEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY }));
  const handlers = useContextRequests((position, isLongPress) => {
    isFromLongPress.current = isLongPress;
    openAt(position);
  });
  const onClickCapture = (event: MouseEvent): void => {
    if (isWaiting && isFromLongPress.current) event.stopPropagation();
  };
  const changeOpen = (isOpen: boolean, details: ContextMenu.Root.ChangeEventDetails): void => {
    const isRelease = isFromLongPress.current && ['outside-press', 'cancel-open'].includes(details.reason);
    if (isRelease) details.cancel();
    else onOpenChange(isOpen);
  };
  return (
    <>
      <div
        {...area}
        {...handlers}
        style={{ WebkitTouchCallout: 'none', cursor: isWaiting ? 'progress' : undefined }}
        onClickCapture={onClickCapture}
      />
      {Menu !== null && (
        <MenuPartsContext value={Menu}>
          <Menu.ContextRoot onOpenChange={changeOpen}>
            <Menu.ContextTrigger ref={trigger} hidden />
            {popup(Menu)}
          </Menu.ContextRoot>
        </MenuPartsContext>
      )}
    </>
  );
}

/**
 * Reports each right click and each long press once. Safari on iOS fires no `contextmenu` event for a long press, so there
 * is a timer. Android does fire one, before or after that timer.
 */
function useContextRequests(onRequest: (position: Position, isLongPress: boolean) => void): ComponentProps<'div'> {
  const press = useRef<{ readonly at: Position; readonly timer: number; isReported: boolean }>(undefined);
  const cancel = (): void => {
    clearTimeout(press.current?.timer);
    press.current = undefined;
  };
  useEffect(() => {
    // The area misses the end of a touch whose target has left the page.
    addEventListener('pointerdown', cancel, true);
    return () => {
      cancel();
      removeEventListener('pointerdown', cancel, true);
    };
  }, []);
  const report = (position: Position): void => {
    if (press.current?.isReported) return;
    if (press.current) press.current.isReported = true;
    onRequest(position, press.current !== undefined);
  };
  const onTouchStart = ({ touches }: TouchEvent): void => {
    cancel();
    if (touches.length !== 1) return;
    const at = { clientX: touches[0]!.clientX, clientY: touches[0]!.clientY };
    press.current = { at, timer: window.setTimeout(() => report(at), LONG_PRESS_MS), isReported: false };
  };
  const onTouchMove = ({ touches }: TouchEvent): void => {
    const { clientX, clientY } = touches[0]!;
    const at = press.current?.at;
    if (at && Math.hypot(clientX - at.clientX, clientY - at.clientY) > LONG_PRESS_TOLERANCE_PX) cancel();
  };
  const onContextMenu = (event: MouseEvent): void => {
    event.preventDefault();
    report(event);
  };
  return { onTouchStart, onTouchMove, onTouchEnd: cancel, onTouchCancel: cancel, onContextMenu };
}
