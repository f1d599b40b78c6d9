import { joinList, groupedQuantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  titles: { folded: 'Folded', request: 'Request', response: 'Response' },
  statuses: { down: 'down', paused: 'paused', waitsForDisk: 'waiting for disk' },
  prospectiveLeader: 'prospective leader',
  outcomes: { commit: 'committed', abort: 'aborted' },
  decisions: {
    commit: 'decides commit',
    abort: 'decides abort',
    entry: (index: string) => `commits entry ${index}`,
    slot: (slot: string) => `decides slot ${slot}`,
    zxid: (zxid: string) => `commits ${zxid}`,
    chosen: (value: string) => `${value} is chosen`,
    learned: (value: string) => `learns ${value}`,
    value: (value: string) => `decides ${value}`,
    numbered: (slot: string) => `decision ${slot}`,
  },
  severalDecisions: {
    entry: (first: string, last: string) => `commits entries ${first}–${last}`,
    slot: (first: string, last: string) => `decides slots ${first}–${last}`,
    zxid: (first: string, last: string) => `commits ${first}–${last}`,
    numbered: (first: string, last: string) => `decisions ${first}–${last}`,
  },
  senders: (count: number) => `${count} senders`,
  to: (client: string) => `to ${client}`,
  range: (first: number, last: number, count: number) =>
    first === last ? `Round ${first} of ${count}.` : `Rounds ${first}–${last} of ${count}.`,
  notToScale: 'Time is not to scale.',
  legend: {
    cross: 'A cross is a lost message.',
    dot: 'A dot is a message in flight.',
    clock: 'A clock is a timer.',
    pale: 'Pale arrows are repeats, late arrivals or side traffic.',
    unlabelled: '“+1” counts labels that did not fit.',
  },
  allDrawn: 'Every message is drawn.',
  notDrawn: (counts: readonly string[]) => `Not drawn: ${joinList(counts)}.`,
  omitted: {
    background: (count: number) => groupedQuantity(count, 'heartbeat or background message'),
    repeated: (count: number) => groupedQuantity(count, 'repeated message'),
    folded: (count: number) => `${groupedQuantity(count, 'message')} in folded columns`,
    earlier: (count: number) => `${groupedQuantity(count, 'earlier message')} still in flight`,
    later: (count: number) => `${groupedQuantity(count, 'message')} after the last round`,
  },
};

export const diagramStrings = defineStrings('message-diagram', en);

export type DiagramStrings = typeof en;
