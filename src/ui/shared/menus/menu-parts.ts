/** Gives the code of the first load access to Base UI's menus, which it must not import. */
import { createContext, use } from 'react';
import type { Menu } from './base-ui.ts';

export type MenuParts = typeof Menu;

export const loadMenuParts = async (): Promise<MenuParts> => (await import('./base-ui.ts')).Menu;

export const MenuPartsContext = createContext<MenuParts | null>(null);

/** For a component that is rendered inside a `MenuButton` or a `ContextMenuArea`. */
export const useMenuParts = (): MenuParts => use(MenuPartsContext)!;
