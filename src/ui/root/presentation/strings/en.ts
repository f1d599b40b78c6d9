export const en = {
  view: 'View',
  views: {
    locks: 'Cluster, locks',
    logs: 'Cluster, logs',
    stage: 'Cluster',
    panels: 'Details',
    timeline: 'Time line',
    table: 'Table',
  },
  /** `epoch` is the protocol's word for it, such as 'term'. */
  logs: (title: string, epoch: string | null) => (epoch === null ? title : `${title} (${epoch} in bold)`),
  results: 'Results',
  resultsHint: 'Show or hide the results (Y)',
  leave: 'Leave the presentation (Z)',
};

export type PresentationStrings = typeof en;
