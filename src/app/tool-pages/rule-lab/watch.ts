/** Plays a known violation from the start of its run. */
import type { PluginSource } from '#model/plugin.ts';
import { decodeLink } from '#app/share/codec.ts';
import { openFragment } from '#app/site/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { guideThrough } from '#app/tool-pages/explore/watch.ts';
import type { KnownViolation } from './violation.ts';

/** Opens the run with a guide. Returns false, after showing an error, if it could not be opened. */
export function watchViolation(
  lab: Lab,
  plugins: readonly PluginSource[],
  { fragment, property }: Pick<KnownViolation, 'fragment' | 'property'>,
): Promise<boolean> {
  const link = `#${fragment.replace(/&t=\d+$/, '&t=0')}`;
  // The run is neither the user's own nor a sender's.
  return guideThrough(lab, property, () => openFragment(lab, plugins, link, false, false));
}

/** The same from a run of that protocol, to which Undo returns. The drawers stay as they are. */
export function visitViolation(
  lab: Lab,
  plugins: readonly PluginSource[],
  { fragment, property }: KnownViolation,
): Promise<boolean> {
  return guideThrough(lab, property, async () => {
    const { plugin, shared } = await decodeLink(plugins, fragment);
    return (await lab.openShared(plugin!, { ...shared!, position: 0 }, null, true)) === null;
  });
}
