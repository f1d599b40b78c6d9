import { defineStrings } from '#model/language.ts';

const en = {
  text: 'How to use the lab, teach with it, and test your own system.',
  keys: { title: 'Help and shortcuts', text: 'The gestures and keyboard shortcuts of the lab.' },
  glossary: { title: 'Glossary', text: 'The terms of each subject, explained.' },
  references: { title: 'References', text: 'The papers, books and bug reports that the lab cites.' },
  notFound: {
    title: 'Page not found',
    text: (name: string) => `The manual has no page named “${name}”. Its pages are listed below.`,
  },
  /** Shown only in translations. The second text links to the manual's page in the reader's language. */
  inEnglish: 'The manual is in English.',
  aboutTranslation: 'Read the introduction in your language',
  contents: 'Contents',
  overview: 'Overview',
  onThisPage: 'On this page',
  previous: 'Previous',
  next: 'Next',
  subject: 'Subject',
  generalTerms: 'General terms',
  storageTerms: 'Storage background',
};

export const docsStrings = defineStrings('docs', en);
