/** The header of the run screen: the five core subjects, the rest of the site, and Copy link. */
import { Search } from 'lucide-react';
import { useEffect } from 'react';
import { commandOf } from '#ui/root/commands/commands.ts';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import { Brand, Links, SiteMenu } from '#ui/root/navigation/Navigation.tsx';
import { navigationStrings } from '#ui/root/navigation/strings/en.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { CommandItem } from './CommandItem.tsx';
import { CopyLink } from './CopyLink.tsx';
import { ExploreButton } from './ExploreButton.tsx';
import styles from './header.module.css';
import { MenuSections } from './MainMenu.tsx';
import { SubjectTabs } from './SubjectTabs.tsx';

export function RunHeader() {
  const lab = useLab();
  const { site, search } = useStrings(navigationStrings);
  const { brand } = useStrings(commonStrings);
  const isLive = useLabState(({ live }) => live !== undefined);
  const [isPhone, hasLinks] = [useMedia('(width < 700px)'), useMedia('(width >= 1100px)')];
  useRunTitle();
  return (
    <header className={styles.header}>
      <h1 className={controls.hidden}>{brand}</h1>
      <Brand />
      {!isLive && <SubjectTabs />}
      {isPhone && <CopyLink />}
      <nav className={styles.site} aria-label={site}>
        <ExploreButton />
        {hasLinks && <Links only={['learn', 'docs']} />}
        {!isPhone && (
          <>
            <IconButton label={search} onClick={() => lab.openDialog({ type: 'palette' })}>
              <Search size={17} aria-hidden />
            </IconButton>
            <LanguageSwitch />
          </>
        )}
        <SiteMenu withLinks>
          {isPhone && <CommandItem command={commandOf('palette')} />}
          <MenuSections />
          <div className={controls.separator} />
        </SiteMenu>
      </nav>
      {!isPhone && <CopyLink />}
    </header>
  );
}

/** Names the browser's tab after the run. A page sets its own title. */
function useRunTitle(): void {
  const { brand } = useStrings(commonStrings);
  const title = useLabState(({ plugin, scenarioId, language }) => {
    const { name, scenarios } = plugin.strings[language];
    return [scenarios[scenarioId ?? '']?.title, name, brand].filter(Boolean).join(' · ');
  });
  useEffect(() => {
    document.title = title;
  }, [title]);
}
