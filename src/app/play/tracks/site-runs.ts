/** Groups the lanes of a timeline by site, for the brackets beside their names. */

export interface SiteRun {
  readonly site: string;
  /** The indices of its first and last lane. */
  readonly first: number;
  readonly last: number;
}

/** A site whose lanes are not neighbours has several runs. */
export function siteRunsOf(lanes: readonly { readonly site?: string | undefined }[]): readonly SiteRun[] {
  const runs: SiteRun[] = [];
  for (const [index, { site }] of lanes.entries()) {
    if (site === undefined) continue;
    const first = lanes[index - 1]?.site === site ? runs.pop()!.first : index;
    runs.push({ site, first, last: index });
  }
  return runs;
}
