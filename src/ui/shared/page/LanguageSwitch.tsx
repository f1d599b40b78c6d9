/** The language switch. It names the other language in that language, so that its readers can find it. */
import { availableLanguages } from '#app/screen/languages.ts';
import type { Language } from '#model/language.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';
import styles from './LanguageSwitch.module.css';

/** A language's name for itself. It includes the script or region only if another available language needs it to. */
export function ownNameOf(language: Language): string {
  const base = new Intl.Locale(language).language;
  const isOnly = availableLanguages().filter((tag) => new Intl.Locale(tag).language === base).length === 1;
  return new Intl.DisplayNames([language], { type: 'language' }).of(isOnly ? base : language)!;
}

export function LanguageSwitch() {
  const lab = useLab();
  const current = useLabState(({ language }) => language);
  const all = availableLanguages();
  const [other, ...more] = all.filter((language) => language !== current);
  if (other === undefined) return null;
  if (more.length > 0)
    return (
      <select
        className={styles.switch}
        data-language
        // The names of all languages, because the reader may not understand the current one.
        aria-label={all.map((language) => ownNameOf(language)).join(' / ')}
        value={current}
        onChange={({ target }) => lab.setPreferences({ language: target.value as Language })}
      >
        {all.map((language) => (
          <option key={language} value={language} lang={language}>
            {ownNameOf(language)}
          </option>
        ))}
      </select>
    );
  return (
    <button
      type="button"
      className={styles.switch}
      data-language
      onClick={() => lab.setPreferences({ language: other })}
    >
      <span lang={other}>{ownNameOf(other)}</span>
    </button>
  );
}
