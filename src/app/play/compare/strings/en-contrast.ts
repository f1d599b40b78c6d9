/** The headlines that contrast two runs. `here` and `there` come from `inRun` or `withSystem`. */
import { capitalise, joinList, plural, quantity, roughDuration } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { requestText } from '#model/strings/en-phrases.ts';

/** One sentence in two parts. The page highlights the second. */
export type Clauses = readonly [lead: string, point: string];

const OUTCOMES = { ok: 'succeeded', fail: 'failed', unknown: 'had an unknown outcome', pending: 'is still waiting' };
export type Fate = keyof typeof OUTCOMES;

const en = {
  inRun: (letter: string) => `in run ${letter}`,
  withSystem: (name: string) => `with ${name}`,
  request: (client: NodeId, command: string) => `${client}’s ${requestText(command)}`,
  /** `here` is null if the other run has no verdict on this property. */
  violation: (property: string, here: string | null, there: string): Clauses => [
    here === null ? `“${property}” ` : `“${property}” held ${here}, but `,
    `was violated ${there}.`,
  ],
  failure: (property: string, here: string, there: string): Clauses => [
    `“${property}” held ${here}, but `,
    `not ${there}.`,
  ],
  loss: (few: number, here: string, many: number, there: string): Clauses => [
    `${few || 'No'} acknowledged ${few > 1 ? 'writes were' : 'write was'} lost ${here}, but `,
    `${many} ${plural(many, 'was', 'were')} lost ${there}.`,
  ],
  knownLoss: (count: number, there: string): Clauses => [
    `${quantity(count, 'acknowledged write')} `,
    `${plural(count, 'was', 'were')} lost ${there}.`,
  ],
  outcome: (request: string, good: Fate, here: string, bad: Fate, there: string): Clauses => [
    `${request} ${OUTCOMES[good]} ${here}, but `,
    `${OUTCOMES[bad]} ${there}.`,
  ],
  result: (request: string, one: string, here: string, other: string, there: string): Clauses => [
    `${request} returned ${one ? `“${one}”` : 'no value'} ${here}, but `,
    `${other ? `“${other}”` : 'no value'} ${there}.`,
  ],
  halt: (there: string): Clauses => ['The cluster ', `can make no progress ${there}.`],
  knownHalt: (here: string, there: string): Clauses => [
    `The lab cannot predict progress ${here}, but `,
    `none is possible ${there}.`,
  ],
  blockage: (sentence: string, there: string): Clauses => [`${capitalise(there)}: `, sentence],
  noneRunning: 'No server is running.',
  stuck: (nodes: readonly NodeId[], there: string): Clauses => [
    `${joinList(nodes)} ${plural(nodes.length, 'is', 'are')} `,
    `stuck only ${there}.`,
  ],
  wait: (short: Millis, here: string, long: Millis, there: string): Clauses => [
    `The longest wait was ${roughDuration(short)} ${here}, but `,
    `${roughDuration(long)} ${there}.`,
  ],
  order: (first: NodeId, second: NodeId, here: string, there: string): Clauses => [
    `${first} was served before ${second} ${here}, but `,
    `after it ${there}.`,
  ],
  sighting: (situation: string, there: string): Clauses => [`“${situation}” was observed `, `only ${there}.`],
  same: {
    violation: 'Each run violated a different property.',
    loss: (count: number) => `Both runs lost ${quantity(count, 'acknowledged write')}.`,
    failure: (property: string) => `“${property}” held in neither run.`,
    pending: (request: string) => `${request} got no response in either run.`,
    fail: (request: string) => `${request} failed in both runs.`,
    unserved: (request: string) => `${request} got no successful response in either run.`,
    halt: 'Neither cluster can make progress.',
    otherRequests: 'The runs had different requests, and neither violated a property.',
    noRequests: 'Neither run violated a property.',
    onlyOutcomes: 'The clients got the same outcomes in both runs.',
    outcomes: 'The clients got the same outcomes in both runs, and their longest waits were similar.',
  },
};

export const contrastStrings = defineStrings('contrast', en);
