/** The commands that name a menu section, and the menu of an embedded lab, which has no header. */
import { Menu } from '@base-ui/react/menu';
import { Ellipsis } from 'lucide-react';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { COMMANDS_WITHOUT_RUN, isOffered, menuSections } from '#ui/root/commands/commands.ts';
import { PreferenceItems } from '#ui/root/navigation/PreferenceItems.tsx';
import { shellStrings } from '#ui/root/strings/en.ts';
import { CommandItem } from './CommandItem.tsx';

export function MainMenu() {
  const strings = useStrings(shellStrings);
  return (
    <Menu.Root>
      <Menu.Trigger className={controls.icon} aria-label={strings.more} title={strings.more}>
        <Ellipsis size={18} aria-hidden />
      </Menu.Trigger>
      <MenuPopup align="end">
        <MenuSections />
        <div className={controls.separator} />
        <PreferenceItems />
      </MenuPopup>
    </Menu.Root>
  );
}

export function MenuSections() {
  const offered = useLabState((state) =>
    menuSections
      .flat()
      .filter((command) => isOffered(command, state) && (state.page === null || COMMANDS_WITHOUT_RUN.has(command.id))),
  );
  const sections = menuSections
    .map((section) => section.filter((command) => offered.includes(command)))
    .filter((section) => section.length > 0);
  return sections.map((section, index) => (
    <div key={section[0]!.menu}>
      {index > 0 && <div className={controls.separator} />}
      {section.map((command) => (
        <CommandItem key={command.id} command={command} />
      ))}
    </div>
  ));
}
