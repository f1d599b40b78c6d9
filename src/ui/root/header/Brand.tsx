import { isSavedPage } from '#ui/shared/saved-page.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './header.module.css';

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
