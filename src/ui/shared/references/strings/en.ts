import type { ReferenceStrings } from './types.ts';

export const en: ReferenceStrings = {
  title: 'References',
  text: 'The works that the lab cites, by the names under which it cites them.',
  works: 'Papers, books and documentation',
  reports: 'Reports of faults in real systems',
  open: 'Show the full reference',
};
