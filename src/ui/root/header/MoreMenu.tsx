/** The last tab. It names the open tool, or a subject that has no tab of its own, and its menu lists all of them. */
import { ChevronDown } from 'lucide-react';
import { isCoreSubject } from '#app/site/subjects/strings/core.ts';
import { withLabel } from '#base/prose.ts';
import { useOpenRoute } from '#ui/root/navigation/sections.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './header.module.css';

const MoreItems = lazyPart(async () => (await import('./MoreItems.tsx')).MoreItems);

export function MoreMenu() {
  const { more, moreSubjects } = useStrings(shellStrings);
  const route = useOpenRoute();
  const title = useLabState(({ plugin, language }) => {
    if (route !== undefined) return route.section === 'tools' ? route.strings[language].title : null;
    return isCoreSubject(plugin.protocol.name) ? null : plugin.strings[language].name;
  });
  return (
    <MenuButton
      className={styles.tab}
      aria-current={title !== null || undefined}
      aria-label={title === null ? moreSubjects : withLabel(moreSubjects, title)}
      popup={(Menu) => (
        <Menu.StandardPopup align="start" className={styles.more} isLong>
          <LazyPart fallback={<div className={styles.moreSpace} />}>
            <MoreItems />
          </LazyPart>
        </Menu.StandardPopup>
      )}
    >
      <span data-name>{title ?? more}</span>
      <ChevronDown size={14} aria-hidden />
    </MenuButton>
  );
}
