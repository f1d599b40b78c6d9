/** The menu of an embedded lab or a presentation, which have no header. */
import { Ellipsis } from 'lucide-react';
import { shellStrings } from '#ui/root/strings/en.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';

const Items = lazyPart(async () => (await import('./MenuItems.tsx')).MainMenuItems);

export function MainMenu() {
  const strings = useStrings(shellStrings);
  return (
    <MenuButton
      className={controls.icon}
      aria-label={strings.more}
      title={strings.more}
      preload={Items.preload}
      popup={(Menu) => (
        <Menu.StandardPopup align="end" isLong>
          <Items />
        </Menu.StandardPopup>
      )}
    >
      <Ellipsis size={18} aria-hidden />
    </MenuButton>
  );
}
