/** While the placement tool is presented, a remote control steps through its changes, and Escape ends the presentation. */
import { useEffect } from 'react';
import { tinykeys } from 'tinykeys';
import { relatedRun } from '#app/play/handout.ts';
import { goToChange, placement } from '#app/tool-pages/placement/placement-store.ts';
import { PRESENTER_KEYS } from '#ui/shared/keyboard/presenter-keys.ts';
import { togglePresentation } from '#ui/shared/toggle-presentation.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/** These use the same keys themselves. */
const OWN_KEYS = 'input, textarea, select, [role=dialog], [role=menu], [role=listbox]';

export function usePresenterKeys(presenting: boolean): void {
  const lab = useLab();
  useEffect(() => {
    if (!presenting) return undefined;
    const handle = (run: () => void) => (event: KeyboardEvent) => {
      if (event.defaultPrevented || (event.target as Element).closest(OWN_KEYS) !== null) return;
      // In a handout, a remote control goes from remark to remark.
      if (event.key.startsWith('Page') && relatedRun(lab) !== null) return;
      event.preventDefault();
      run();
    };
    const step = (by: number) =>
      handle(() => {
        const { plan, at } = placement.getState();
        if (at + by >= 0 && at + by <= plan.changes.length) goToChange(at + by);
      });
    // A key reaches the root element before the window, where Escape would close the page.
    return tinykeys(document.documentElement, {
      ArrowRight: step(1),
      ArrowLeft: step(-1),
      [PRESENTER_KEYS.remote]: step(1),
      [PRESENTER_KEYS.remoteBack]: step(-1),
      [PRESENTER_KEYS.leave]: handle(() => togglePresentation(lab)),
    });
  }, [lab, presenting]);
}
