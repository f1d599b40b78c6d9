import { Menu } from '@base-ui/react/menu';
import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import styles from './tool.module.css';

/** The title of a stage, chart or panel, which opens a menu of what else it can show. */
export function TitleMenu({ title, children }: Readonly<Record<'title' | 'children', ReactNode>>) {
  return (
    <Menu.Root>
      <Menu.Trigger className={styles.title}>
        <span>{title}</span>
        <ChevronDown size={14} aria-hidden />
      </Menu.Trigger>
      <MenuPopup align="start">{children}</MenuPopup>
    </Menu.Root>
  );
}
