import { FIXED_LANGUAGE } from '#model/language.ts';
import { addressInManual } from '#model/manual.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './docs.module.css';
import { hasPage } from './manual.ts';
import { docsStrings } from './strings/en.ts';

/** Tells the readers of a translation that the manual is in English, and links to the page in their language. */
export function InEnglish() {
  const strings = useStrings(docsStrings);
  const language = useLabState((state) => state.language);
  if (language === FIXED_LANGUAGE) return null;
  return (
    <p className={styles.inEnglish}>
      {strings.inEnglish} {hasPage(language) && <a href={addressInManual(language)}>{strings.aboutTranslation}</a>}
    </p>
  );
}
