/** The navigation bar of the site's pages. The header of the run screen shares its parts. */
import { Menu } from '@base-ui/react/menu';
import { ArrowLeft, Menu as MenuIcon, Search, Settings } from 'lucide-react';
import type { ReactNode } from 'react';
import { routes } from '#ui/root/routes.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { shownKey } from '#ui/shared/command.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuPopup } from '#ui/shared/theme/MenuPopup.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { isSavedPage } from '#ui/shared/saved-page.ts';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import { PreferenceItems } from './PreferenceItems.tsx';
import styles from './navigation.module.css';
import { useSections, type SectionLink } from './sections.ts';
import { navigationStrings } from './strings/en.ts';

/** The settings. On a narrow screen and above a run, this menu also has the links of the navigation bar, after `children`. */
export function SiteMenu({ withLinks, children }: { readonly withLinks: boolean; readonly children?: ReactNode }) {
  const strings = useStrings(navigationStrings);
  const sections = useSections();
  const label = withLinks ? strings.menu : strings.settings;
  return (
    <Menu.Root>
      <Menu.Trigger className={`${controls.icon} ${styles.trigger}`} aria-label={label} title={label}>
        {withLinks ? <MenuIcon size={18} aria-hidden /> : <Settings size={16} aria-hidden />}
      </Menu.Trigger>
      <MenuPopup sideOffset={6} align="end" zIndex={40} className={styles.menu}>
        {children}
        {withLinks && sections.length > 0 && (
          <>
            {sections.map(({ href, title }) => (
              <Menu.LinkItem key={href} href={href} className={`${controls.item} ${styles.menuLink}`} closeOnClick>
                {title}
              </Menu.LinkItem>
            ))}
            <div className={controls.separator} />
          </>
        )}
        <PreferenceItems />
      </MenuPopup>
    </Menu.Root>
  );
}

export function Navigation() {
  const strings = useStrings(navigationStrings);
  const narrow = useMedia('(width < 900px)');
  const embedded = useLabState((state) => state.embedded);
  // An embedded lab has no site around it, but a dropped file still opens a page.
  if (embedded)
    return (
      <div className={styles.bar}>
        <BackToRun />
      </div>
    );
  return (
    <nav className={styles.bar} aria-label={strings.site}>
      <Brand />
      {!narrow && <Links />}
      <div className={styles.end}>
        <BackToRun />
        <SearchField />
        <LanguageSwitch />
        <SiteMenu withLinks={narrow} />
      </div>
    </nav>
  );
}

/** The page of `consensus-lab attach` shows only its run, so it has no links to the rest of the site. */
export function Brand() {
  const { brand } = useStrings(commonStrings);
  const isLive = useLabState(({ live }) => live !== undefined);
  const isHome = useLabState(({ page }) => page?.type === 'front' || page?.type === 'home');
  return (
    <a
      className={styles.brand}
      href={isLive || isSavedPage ? undefined : '#/'}
      aria-current={isHome ? 'page' : undefined}
    >
      <svg viewBox="0 0 28 28" aria-hidden="true">
        <circle cx="14" cy="15" r="9.5" fill="none" stroke="currentColor" strokeWidth="2" opacity="0.45" />
        <circle cx="14" cy="5.5" r="4" fill="currentColor" />
        <circle cx="5.8" cy="19.8" r="4" fill="currentColor" />
        <circle cx="22.2" cy="19.8" r="4" fill="currentColor" />
      </svg>
      <span>{brand}</span>
    </a>
  );
}

export function Links({ only }: { readonly only?: readonly SectionLink['section'][] }) {
  const current = useLabState(({ page }) => routes.find(({ name }) => name === page?.type)?.section);
  const shown = useSections().filter(({ section }) => only?.includes(section) ?? true);
  return shown.map(({ section, href, title }) => (
    <a key={section} className={styles.link} href={href} aria-current={section === current ? 'true' : undefined}>
      {title}
    </a>
  ));
}

function BackToRun() {
  const lab = useLab();
  const { backToRun } = useStrings(navigationStrings);
  if (!useLabState(({ page, hasRun }) => page !== null && hasRun)) return null;
  return (
    <button type="button" className={styles.back} onClick={() => lab.closePage()}>
      <ArrowLeft size={15} aria-hidden />
      <span>{backToRun}</span>
    </button>
  );
}

/** A button that looks like a text field and opens the search dialog. */
function SearchField() {
  const lab = useLab();
  const { search } = useStrings(navigationStrings);
  const shell = useStrings(shellStrings);
  return (
    <button
      type="button"
      className={styles.search}
      aria-keyshortcuts="Control+K Meta+K"
      onClick={() => lab.openDialog({ type: 'palette' })}
    >
      <Search size={14} aria-hidden />
      <span>{search}</span>
      <kbd aria-hidden>{shownKey(shell, '$mod+k')}</kbd>
    </button>
  );
}
