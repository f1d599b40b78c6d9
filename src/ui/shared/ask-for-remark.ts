import type { Lab } from '#app/lab.ts';
import { holdKeysForField, releaseKeys } from '#ui/shared/keyboard/typed-ahead.ts';

/** Starts a remark. What the user types while its field is loading goes into it. */
export function askForRemark(lab: Lab): void {
  holdKeysForField();
  import('./add-remark.ts')
    .then(({ addRemark }) => addRemark(lab) || releaseKeys())
    .catch((error: unknown) => {
      releaseKeys();
      lab.screen.fail(error);
    });
}
