/** The line above the rows of one site. Low rows leave no room for its name. */
import styles from './cells.module.css';

/** Its height with the name. */
export const SITE_HEADING_PX = 18;

export function SiteHeading({ site }: { readonly site: string }) {
  return (
    <div className={styles.site} data-site={site} aria-hidden>
      <span>{site}</span>
    </div>
  );
}
