import { defineStrings } from '#model/language.ts';
import { keywords } from './en-keywords.ts';
import { intents, stopWords, synonyms } from './en-vocabulary.ts';

const kinds = {
  subject: 'Subject',
  scenario: 'Scenario',
  example: 'Example code',
  scheme: 'Placement scheme',
  lesson: 'Lesson',
  challenge: 'Challenge',
  claim: 'Myth',
  tool: 'Tool',
  page: 'Page',
  docs: 'Docs',
  term: 'Glossary',
  rule: 'Rule',
  property: 'Property',
  setting: 'Setting',
  command: 'Command',
};

export type Kind = keyof typeof kinds;

const en = {
  title: 'Search',
  placeholder: 'Search, ask or type a command',
  results: 'Results',
  close: 'Close',
  keys: '↑ ↓ to select · Enter to open · Esc to close',
  empty: 'No results. Try a topic such as “split brain”, or a system such as “ZooKeeper”.',
  missingPage: 'The manual has no page at this address. Its text may have moved.',
  loading: 'Loading more results…',
  failed: 'Some results could not be loaded.',
  retry: 'Try again',
  kinds,
  /** A myth is false, so its title must not be read without this. */
  myth: (claim: string) => `Myth: ${claim}`,
  comparison: (product: string) => `Where the lab differs from real ${product}.`,
  /** A typed plan line, which runs now or at a time in milliseconds. */
  link: { title: 'Open this link', description: 'It opens in this lab, without contacting the site that it names.' },
  now: (line: string) => `Do now: ${line}`,
  at: (time: number, line: string) => `Do at ${time} ms: ${line}`,
  themes: { light: 'Use the light theme', dark: 'Use the dark theme', system: 'Use the system’s theme' },
  /** Descriptions of the pages that are not tools, by path. */
  pages: {
    home: 'The five core protocols, common questions and all subjects.',
    learn: 'A course of short lessons, each with one question.',
    tools: 'Check your own system, or test the protocols.',
    docs: 'The manual, the glossary and the references.',
  },
  /** The addresses that are not routes, by path. */
  subpages: {
    'learn/challenges': { title: 'Challenges', text: 'Tasks in which you control the network and the faults.' },
    'learn/raft': { title: 'Build Raft yourself', text: 'Write Raft in four steps, with tests and hints.' },
    own: { title: 'Write your own', text: 'Write a protocol in TypeScript, and run and test it in the page.' },
    'learn/misconceptions': { title: 'Myths', text: 'Common myths, and the runs that disprove them.' },
    'learn/teachers': { title: 'For teachers', text: 'Links, worksheets and exercises for a class.' },
    'docs/terms': { title: 'Glossary', text: 'The terms of each subject, explained.' },
  },
  /** Words that find every placement scheme. */
  schemeContext: 'hashing partitioner algorithm',
  stopWords,
  intents,
  synonyms,
  keywords,
};

export const searchStrings = defineStrings('siteSearch', en);
