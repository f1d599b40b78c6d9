/** The stage's texts for the commit protocols. */
import { defineStrings } from '#model/language.ts';

const en = {
  outcomes: { commit: 'committed', abort: 'aborted' },
  outcomeOf: (outcome: string, operations: string) => `${outcome}: ${operations}`,
  transaction: (client: string, number: number | null, isRetry: boolean) =>
    `${client}’s transaction${number === null ? '' : ` #${number}`}${isRetry ? ' (retry)' : ''}`,
  shortName: (client: string, number: number | null) => (number === null ? client : `${client}’s #${number}`),
  coordinatesFor: (name: string) => `for ${name}`,
  stillOpen: (name: string) => `${name} is still open`,
  holds: (keys: readonly string[], phase: string | null) =>
    `${phase === null ? '' : `${phase}, `}holds ${keys.join(', ')}`,
  waitsFor: (key: string, holder: string) => `waits for ${key}, held by ${holder}`,
  waitedFor: (keys: string) => `waited for ${keys}`,
  notLocked: (value: string) => `${value}, no lock`,
  orders: { commit: 'commit', abort: 'abort' },
  undecided: 'no decision yet',
  undecidedOnDisk: 'no decision on disk',
  idle: 'no transaction',
  willVoteNo: 'will vote no',
  votedYes: 'voted yes',
  waiting: (names: readonly string[]) =>
    `${names.length > 2 ? names.length : names.join(', ')} ${names.length === 1 ? 'waits' : 'wait'}`,
  canCommit: 'can you commit?',
  askOutcome: 'outcome?',
  unknown: 'I don’t know',
  readOnly: 'read-only',
};

export const commitStageStrings = defineStrings('commit-stage', en);

export type CommitStrings = typeof en;
