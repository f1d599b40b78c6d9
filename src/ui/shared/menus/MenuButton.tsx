/** The ordinary `LazyMenu`: a button with a menu of commands. Every menu of the first load must use it. */
import type { Menu as BaseMenu } from '@base-ui/react/menu';
import type { ReactNode } from 'react';
import { LazyMenu, type ButtonProps } from './LazyMenu.tsx';
import { loadMenuParts, MenuPartsContext, type MenuParts } from './menu-parts.ts';

interface Props extends ButtonProps {
  readonly popup: (Menu: MenuParts) => ReactNode;
  /** Loads the items together with the menu's own code, so that it opens complete. */
  readonly preload?: () => Promise<void>;
  readonly onOpenChange?: BaseMenu.Root.Props['onOpenChange'];
}

export function MenuButton({ popup, preload, onOpenChange, ...button }: Props) {
  const load = async (): Promise<MenuParts> => (await Promise.all([loadMenuParts(), preload?.()]))[0];
  return (
    <LazyMenu load={load} button={button}>
      {(Menu, trigger) => (
        <MenuPartsContext value={Menu}>
          <Menu.Root onOpenChange={onOpenChange}>
            <Menu.Trigger render={trigger} />
            {popup(Menu)}
          </Menu.Root>
        </MenuPartsContext>
      )}
    </LazyMenu>
  );
}
