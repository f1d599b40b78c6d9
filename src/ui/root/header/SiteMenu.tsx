/** The header's menu: commands, the sections of the site and the preferences. */
import { Menu as MenuIcon } from 'lucide-react';
import { commandOf } from '#ui/root/commands/commands.ts';
import { PreferenceItems } from '#ui/root/navigation/PreferenceItems.tsx';
import { useSections } from '#ui/root/navigation/sections.ts';
import { navigationStrings } from '#ui/root/navigation/strings/en.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CommandItem } from './CommandItem.tsx';
import styles from './header.module.css';
import { MenuSections } from './MainMenu.tsx';

const ToolItems = lazyPart(async () => (await import('./ToolItems.tsx')).ToolItems);

/** On a phone, the menu also has what does not fit in the header. */
export function SiteMenu({ isPhone }: { readonly isPhone: boolean }) {
  const lab = useLab();
  const { menu, backToRun } = useStrings(navigationStrings);
  const sections = useSections();
  const coversRun = useLabState(({ page, hasRun }) => page !== null && hasRun);
  return (
    <MenuButton
      className={`${controls.icon} ${styles.trigger}`}
      aria-label={menu}
      title={menu}
      popup={(Menu) => (
        <Menu.StandardPopup sideOffset={6} align="end" zIndex={40} className={styles.menu} isLong>
          {isPhone && coversRun && (
            <Menu.Item className={controls.item} onClick={() => lab.closePage()}>
              {backToRun}
            </Menu.Item>
          )}
          {isPhone && <CommandItem command={commandOf('palette')} />}
          <MenuSections />
          <div className={controls.separator} />
          {sections.length > 0 && (
            <>
              {sections.map(({ href, title }) => (
                <Menu.LinkItem key={href} href={href} className={`${controls.item} ${styles.menuLink}`} closeOnClick>
                  {title}
                </Menu.LinkItem>
              ))}
              <div className={controls.separator} />
              {isPhone && (
                <LazyPart>
                  <ToolItems />
                  <div className={controls.separator} />
                </LazyPart>
              )}
            </>
          )}
          <PreferenceItems />
        </Menu.StandardPopup>
      )}
    >
      <MenuIcon size={18} aria-hidden />
    </MenuButton>
  );
}
