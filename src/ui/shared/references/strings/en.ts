export const en = {
  title: 'References',
  text: 'The works that the lab cites, by the names under which it cites them.',
  works: 'Papers, books and documentation',
  reports: 'Reports of faults in real systems',
  /** The tooltip of a citation. */
  open: 'Show the full reference',
};
