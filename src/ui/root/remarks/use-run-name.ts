import type { Handout } from '#app/play/handout.ts';
import { nameOfRun } from '#app/play/remarks/run-name.ts';
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

/** Such as "Run 2 of 3: ZAB". */
export function useRunName({ runs }: Handout, index: number): string {
  const language = useLabState((state) => state.language);
  return remarkStrings[language].run(index + 1, runs.length, nameOfRun(runs[index]!, language));
}
