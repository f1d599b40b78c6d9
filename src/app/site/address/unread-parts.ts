import type { Lab } from '#app/lab.ts';
import { findUnreadParts } from '#app/share/link-parts.ts';
import { appStrings } from '#app/strings/en.ts';

/** Names the parts of a link that had no effect, unless a worse problem is already on screen. Call this after opening it. */
export function reportUnreadParts(lab: Lab, fragment: string): void {
  const { problem, branch } = lab.store.getState();
  const parts = findUnreadParts(fragment, {
    events: (branch.origin?.checkpoint.seq ?? 0) + branch.moments.length - 1,
    nodes: Object.keys(branch.moments.at(-1)!.world.nodes),
    scenarioIds: branch.plugin.scenarios.map(({ id }) => id),
  });
  if (problem !== null || parts.length === 0) return;
  lab.showProblem((language) => {
    const { title, detail } = appStrings[language].problems.unreadParts;
    return { kind: 'link', title, detail: detail(parts) };
  });
}
