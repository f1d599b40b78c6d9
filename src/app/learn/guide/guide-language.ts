/** Changes the language of a guide while it plays. */
import type { Lab } from '#app/lab.ts';
import type { Language } from '#model/language.ts';
import { guideOf } from './guide-status.ts';

/**
 * Makes the texts of the active guide again whenever the language changes, until another guide replaces it. `madeIn` is
 * the language of its current texts.
 */
export function followLanguage<T>(
  lab: Lab,
  madeIn: Language,
  make: (language: Language) => Promise<T>,
  show: (made: T) => void,
): void {
  let wanted: Language | null = madeIn;
  const follow = async (): Promise<void> => {
    const { language } = lab.store.getState();
    if (wanted === null || language === wanted) return;
    wanted = language;
    try {
      const made = await make(language);
      if (wanted === language) show(made);
    } catch (error) {
      lab.screen.reportMissingLanguage(error);
    }
  };
  const ends: readonly (() => void)[] = [
    () => void (wanted = null),
    lab.store.subscribe(() => void follow()),
    guideOf(lab).subscribe(() => ends.forEach((end) => end())),
  ];
  void follow();
}
