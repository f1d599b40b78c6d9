/** A menu whose code is not in the first load. Until it is first opened, it is only a button. */
import type { ComponentProps, ReactElement, ReactNode, SyntheticEvent } from 'react';
import { useLazyMenu } from './use-lazy-menu.ts';

export type ButtonProps = Omit<ComponentProps<'button'>, 'ref' | 'onKeyDown'>;

interface Props<Code> {
  readonly load: () => Promise<Code>;
  /** Its `onClick` can keep the menu from loading by calling `preventDefault`. */
  readonly button: ButtonProps;
  /** Renders the whole menu, and gives `trigger` to the `render` prop of Base UI's trigger. */
  readonly children: (code: Code, trigger: ReactElement) => ReactNode;
}

export function LazyMenu<Code extends object>({ load, button, children }: Props<Code>) {
  const { code, trigger, isWaiting, open } = useLazyMenu<Code, HTMLButtonElement>(load);
  if (code !== null) return children(code, <button type="button" {...button} ref={trigger} />);
  const openWith = (original: SyntheticEvent, copy: Event): void => {
    original.preventDefault();
    original.stopPropagation();
    open(copy);
  };
  const onClick = (event: React.MouseEvent<HTMLButtonElement>): void => {
    button.onClick?.(event);
    if (!event.isDefaultPrevented()) openWith(event, new PointerEvent('click', event.nativeEvent));
  };
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (['ArrowDown', 'ArrowUp'].includes(event.key)) openWith(event, new KeyboardEvent('keydown', event.nativeEvent));
  };
  return (
    <button
      type="button"
      tabIndex={0} // Safari skips other buttons when tabbing. Base UI sets this too.
      aria-haspopup="menu"
      aria-expanded={false}
      aria-busy={isWaiting || undefined}
      {...button}
      onClick={onClick}
      onKeyDown={onKeyDown}
    />
  );
}
