import type { Lab } from '#app/lab.ts';
import type { SideTab } from '#app/screen/drawers.ts';

/** The user's own choice is remembered for the next visit. A link that opens the drawer is not. */
export function setTimelineOpen(lab: Lab, timeline: boolean): void {
  lab.screen.drawers.setState({ timeline });
  const view = lab.screen.drawers.getState().timelineView === 'time' ? 'lab' : 'rounds';
  lab.setPreferences({ view: timeline ? view : 'guided' });
}

/** The tab of the side drawer that shows a part. */
export function tabOf(part: SideTab | null): Exclude<SideTab, 'rules' | 'settings'> | null {
  return part === 'rules' || part === 'settings' ? 'laws' : part;
}
