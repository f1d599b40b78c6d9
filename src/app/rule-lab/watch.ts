/** A known violation on screen, from its beginning to where the property breaks. */
import type { PluginSource } from '#model/plugin.ts';
import { openFragment } from '#app/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { guideThrough } from '#app/explore/watch.ts';
import type { KnownViolation } from './violation.ts';

/** Leads through it. False: it could not be opened, and why has been said. */
export function watchViolation(
  lab: Lab,
  plugins: readonly PluginSource[],
  { fragment, property }: Pick<KnownViolation, 'fragment' | 'property'>,
): Promise<boolean> {
  return guideThrough(lab, property, () => openFragment(lab, plugins, `#${fragment.replace(/&t=\d+$/, '&t=0')}`));
}
