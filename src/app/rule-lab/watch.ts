/** A known violation on screen, from its beginning to where the law breaks. */
import type { ExhibitSource } from '#model/plugin.ts';
import { openFragment } from '#app/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { guideThrough } from '#app/explore/watch.ts';
import type { KnownViolation } from './violation.ts';

/** Leads through it. False: it could not be opened, and why has been said. */
export function watchViolation(
  lab: Lab,
  exhibits: readonly ExhibitSource[],
  { fragment, law }: Pick<KnownViolation, 'fragment' | 'law'>,
): Promise<boolean> {
  return guideThrough(lab, law, () => openFragment(lab, exhibits, `#${fragment.replace(/&t=\d+$/, '&t=0')}`));
}
