/** The tabs that are not on the first picture, in a file of their own, which is fetched when one is opened. */
import { Clients } from './clients/Clients.tsx';
import { Properties } from './properties/Properties.tsx';
import { Rules } from './rules/Rules.tsx';
import { Selected } from './selected/Selected.tsx';
import type { MoreTabId } from './tabs.ts';
import { Terms } from './terms/Terms.tsx';

export { SelectedCard, Sheet } from './selected/Selected.tsx';

/** `scroller`: the element that scrolls. */
export function MoreTab({
  tab,
  scroller,
}: {
  readonly tab: MoreTabId;
  readonly scroller: React.RefObject<HTMLElement | null>;
}) {
  switch (tab) {
    case 'terms':
      return <Terms />;
    case 'clients':
      return <Clients scroller={scroller} />;
    case 'selected':
      return <Selected />;
    case 'rules':
      return <Rules />;
    case 'laws':
      return <Properties />;
  }
}
