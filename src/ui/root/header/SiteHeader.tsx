/** The header of the run screen and of every page: the five core subjects, the rest of the site, and Copy link. */
import { ArrowLeft, Search } from 'lucide-react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useOpenRoute, useSections } from '#ui/root/navigation/sections.ts';
import { navigationStrings } from '#ui/root/navigation/strings/en.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { LanguageSwitch } from '#ui/shared/page/LanguageSwitch.tsx';
import { commonStrings } from '#ui/shared/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { loadTypeface } from '#ui/shared/theme/typeface.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Brand } from './Brand.tsx';
import { CopyLink } from './CopyLink.tsx';
import { ExploreButton } from './ExploreButton.tsx';
import styles from './header.module.css';
import { SiteMenu } from './SiteMenu.tsx';
import { SubjectTabs } from './SubjectTabs.tsx';

export function SiteHeader() {
  const lab = useLab();
  const { site, search } = useStrings(navigationStrings);
  const { isLive, embedded } = useLabState(({ live, embedded }) => ({ isLive: live !== undefined, embedded }));
  const page = useOpenRoute()?.name;
  const isPhone = useMedia('(width < 700px)');
  const hasLinks = useMedia('(width >= 1100px)');
  useEffect(loadTypeface, []);
  // An embedded lab has no site around it, but a dropped file still opens a page.
  if (embedded)
    return (
      <div className={styles.header}>
        <BackToRun />
      </div>
    );
  // The key clears “Copied” when another page opens.
  const copyLink = <CopyLink key={page} />;
  return (
    <header className={styles.header}>
      {page === undefined && <RunHeading />}
      <Brand />
      {!isLive && <SubjectTabs />}
      {isPhone && copyLink}
      <nav className={styles.site} aria-label={site}>
        {page !== 'search' && <ExploreButton />}
        {!isPhone && (
          <>
            <BackToRun />
            {hasLinks && <Links />}
            <IconButton label={search} onClick={() => lab.openDialog({ type: 'palette' })}>
              <Search size={17} aria-hidden />
            </IconButton>
            <LanguageSwitch />
          </>
        )}
        <SiteMenu isPhone={isPhone} />
      </nav>
      {!isPhone && copyLink}
    </header>
  );
}

function Links() {
  const current = useOpenRoute()?.section;
  const shown = useSections().filter(({ section }) => section !== 'tools');
  return shown.map(({ section, href, title }) => (
    <a key={section} className={styles.link} href={href} aria-current={section === current ? 'true' : undefined}>
      {title}
    </a>
  ));
}

function BackToRun() {
  const lab = useLab();
  const { backToRun } = useStrings(navigationStrings);
  const hasSummary = useStore(lab.screen.drawers, ({ summary }) => summary !== null);
  if (!useLabState(({ page, hasRun }) => (page !== null || hasSummary) && hasRun)) return null;
  return (
    <button
      type="button"
      className={styles.back}
      aria-label={backToRun}
      title={backToRun}
      onClick={() => lab.closePage()}
    >
      <ArrowLeft size={15} aria-hidden />
      <span>{backToRun}</span>
    </button>
  );
}

/** Names the browser's tab after the run. A page has its own title and heading. */
function RunHeading() {
  const { brand } = useStrings(commonStrings);
  const title = useLabState(({ plugin, original: { scenarioId }, language }) => {
    const { name, scenarios } = plugin.strings[language];
    return [scenarios[scenarioId ?? '']?.title, name, brand].filter(Boolean).join(' · ');
  });
  useEffect(() => {
    document.title = title;
  }, [title]);
  return <h1 className={controls.hidden}>{brand}</h1>;
}
