/** English text that is used across the whole page. */

export const en = {
  brand: 'Consensus Lab',
  close: 'Close',
  cancel: 'Cancel',
  apply: 'Apply',
  dismiss: 'Dismiss',
  branch: (id: number, name: string) => `${id}. ${name}`,
  firstBranch: 'original run',
  /** `name` is what is being loaded, or empty if that is not known yet. */
  fetching: (name: string) => (name === '' ? 'Loading …' : `Loading ${name} …`),
  partMissing: 'A part of the page could not be loaded',
  partMissingDetail: (why: string) => `${why}. The run is not affected; reload the page to load it.`,
  /** The second line of the tooltip of a mark that links to a decision. */
  decisionHint: 'Click or press Enter to see why.',
};
