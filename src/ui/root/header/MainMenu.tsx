/** The commands that name a menu section, and the menu of an embedded lab or a presentation, which have no header. */
import { Ellipsis } from 'lucide-react';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { commandOf, isOffered, menuSections, worksOnPage } from '#ui/root/commands/commands.ts';
import { PreferenceItems } from '#ui/root/navigation/PreferenceItems.tsx';
import { shellStrings } from '#ui/root/strings/en.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { Traffic } from '#ui/run/fault-bar/FaultBar.tsx';
import { CommandItem } from './CommandItem.tsx';

export function MainMenu() {
  const strings = useStrings(shellStrings);
  const presenting = useLabState((state) => state.presenting);
  return (
    <MenuButton
      className={controls.icon}
      aria-label={strings.more}
      title={strings.more}
      popup={(Menu) => (
        <Menu.StandardPopup align="end" isLong>
          {presenting && <CommandItem command={commandOf('palette')} />}
          <MenuSections />
          <div className={controls.separator} />
          <PreferenceItems />
        </Menu.StandardPopup>
      )}
    >
      <Ellipsis size={18} aria-hidden />
    </MenuButton>
  );
}

export function MenuSections() {
  const can = useControl((controller) => controller.can);
  const offered = useLabState((state) =>
    menuSections.flat().filter((command) => isOffered(command, state, can) && worksOnPage(command, state)),
  );
  const showsRun = useLabState(({ page }) => page === null);
  const sections = menuSections
    .map((section) => section.filter((command) => offered.includes(command)))
    .filter((section) => section.length > 0);
  return sections.map((section, index) => (
    <div key={section[0]!.menu}>
      {index > 0 && <div className={controls.separator} />}
      {index === 0 && showsRun && <Traffic place="menu" />}
      {section.map((command) => (
        <CommandItem key={command.id} command={command} />
      ))}
    </div>
  ));
}
