/** Changes the language of a guide while it plays. */
import type { Lab } from '#app/lab.ts';
import type { Language } from '#model/language.ts';

/** Returns a function that makes the texts again if the language has changed. `madeIn` is their language at first. */
export function followLanguage<T>(
  lab: Lab,
  madeIn: Language,
  make: (language: Language) => Promise<T>,
  show: (made: T) => void,
): () => Promise<void> {
  let wanted = madeIn;
  return async () => {
    const { language } = lab.store.getState();
    if (language === wanted) return;
    wanted = language;
    try {
      const made = await make(language);
      if (wanted === language) show(made);
    } catch (error) {
      lab.screen.reportMissingLanguage(error);
    }
  };
}
