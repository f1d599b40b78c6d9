import { formatNumber } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  copied: 'Link copied',
  notCopied: 'Link not copied',
  without: {
    input: 'This link does not contain your own files or text, so send them as well.',
    servers: 'This link has the names and addresses of your file’s servers, but not the file itself.',
    warnings:
      'This link has the names and addresses of your file’s servers, but not the warning that some directives are not modelled. Send the file as well.',
  },
  manually: 'The browser did not allow copying. Copy the selected text yourself.',
  thisComputer:
    'This link points to your own computer. Other people can open it only if they have the lab too, by pasting it onto the lab’s page.',
  thisNetwork: (host: string) => `This link opens only on your local network, while the lab is running at ${host}.`,
  withoutQuery:
    'This link omits the “?…” part of this page’s address, which may be private. If the link does not open, add that part before the “#”, or save a web page.',
  long: (length: number, limit: number) =>
    `This link has ${formatNumber(length)} characters, and some programs truncate links after ${formatNumber(limit)}.`,
  save: 'Save as a web page',
  saving: 'Saving…',
  tooLarge: 'This run is too large for a web page. Save it as a file instead.',
  hasPlacement: 'A saved web page cannot show a key placement. Send the link or a file instead.',
  noTemplate:
    'The copy of the lab that goes into the web page could not be downloaded. Check your connection and try again, or save the run as a file.',
  /** A plain file cannot be graded, so these do not suggest one. */
  handIn: {
    tooLarge: 'This run is too large for a web page. Start over, and solve the task with fewer actions.',
    noTemplate: 'The web page could not be made. Check your connection and try again, or hand in the link.',
  },
  notIncluded: 'Not included in this file',
  needsSite:
    'This file contains only the run screen. The manual, the tools and the other pages need the full Consensus Lab.',
  onlyCore:
    'This file can run only Raft, Paxos, ZAB, two-phase commit and the hash ring. Use the full Consensus Lab, or ask for a file that includes all subjects.',
  note: 'Note for the web page’s reader (optional)',
  allSubjects: 'Include all subjects and the code editor in the web page (twice the size)',
  saved: 'Saved run',
  backToSaved: 'Back to the saved run',
  openSubject: 'Run this subject’s first scenario',
  publish: 'How to get public links',
};

export const copyStrings = defineStrings('copy', en);
