/** The items of `SiteMenu` and `MainMenu`. */
import { commandOf, isOffered, menuSections, worksOnPage } from '#ui/root/commands/commands.ts';
import { PreferenceItems } from '#ui/root/navigation/PreferenceItems.tsx';
import { useSections } from '#ui/root/navigation/sections.ts';
import { navigationStrings } from '#ui/root/navigation/strings/en.ts';
import { Traffic } from '#ui/run/fault-bar/FaultBar.tsx';
import { useControl } from '#ui/run/use-controller.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useMenuParts } from '#ui/shared/menus/menu-parts.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CommandItem } from './CommandItem.tsx';
import styles from './header.module.css';

const ToolItems = lazyPart(async () => (await import('./ToolItems.tsx')).ToolItems);

/** On a phone, the menu also has what does not fit in the header. */
export function SiteMenuItems({ isPhone }: { readonly isPhone: boolean }) {
  const Menu = useMenuParts();
  const lab = useLab();
  const { backToRun } = useStrings(navigationStrings);
  const sections = useSections();
  const coversRun = useLabState(({ page, hasRun }) => page !== null && hasRun);
  return (
    <>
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
    </>
  );
}

export function MainMenuItems() {
  const presenting = useLabState((state) => state.presenting);
  return (
    <>
      {presenting && <CommandItem command={commandOf('palette')} />}
      <MenuSections />
      <div className={controls.separator} />
      <PreferenceItems />
    </>
  );
}

/** The commands that name a menu section. */
function MenuSections() {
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
