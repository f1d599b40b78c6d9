/** The header's menu: commands, the sections of the site and the preferences. */
import { Menu as MenuIcon } from 'lucide-react';
import { navigationStrings } from '#ui/root/navigation/strings/en.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './header.module.css';

const Items = lazyPart(async () => (await import('./MenuItems.tsx')).SiteMenuItems);

export function SiteMenu({ isPhone }: { readonly isPhone: boolean }) {
  const { menu } = useStrings(navigationStrings);
  return (
    <MenuButton
      className={`${controls.icon} ${styles.trigger}`}
      aria-label={menu}
      title={menu}
      preload={Items.preload}
      popup={(Menu) => (
        <Menu.StandardPopup sideOffset={6} align="end" zIndex={40} className={styles.menu} isLong>
          <Items isPhone={isPhone} />
        </Menu.StandardPopup>
      )}
    >
      <MenuIcon size={18} aria-hidden />
    </MenuButton>
  );
}
