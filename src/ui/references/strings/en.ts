import type { ReferenceWords } from './types.ts';

export const en: ReferenceWords = {
  title: 'References',
  text: 'The works that the lab cites, by the names under which it cites them.',
  works: 'Papers, books and documentation',
  reports: 'Reports of faults in real systems',
  open: 'Show the full reference',
};
