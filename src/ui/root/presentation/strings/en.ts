import type { PresentationStrings } from './types.ts';

export const en: PresentationStrings = {
  view: 'View',
  views: {
    locks: 'Cluster, locks',
    logs: 'Cluster, logs',
    stage: 'Cluster',
    panels: 'Details',
    timeline: 'Time line',
    table: 'Table',
  },
  logs: (title, epoch) => (epoch === null ? title : `${title} (${epoch} in bold)`),
  results: 'Results',
  resultsHint: 'Show or hide the results (Y)',
  leave: 'Leave the presentation (Z)',
};
