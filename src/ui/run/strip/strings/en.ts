/** The English text of the status bar. */
import { formatNumber, groupedQuantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';

export const en = {
  strip: 'Properties, history and cost',
  holding: (count: number) => groupedQuantity(count, 'property holds', 'properties hold'),
  broken: (count: number) => groupedQuantity(count, 'property violated', 'properties violated'),
  open: 'Properties, history and cost so far',
  properties: 'Properties',
  toViolation: (seq: number) => `go to event ${seq}`,
  history: 'Client history',
  operations: (count: number) => groupedQuantity(count, 'operation'),
  /** Verdicts on the clients' history. */
  linearizable: 'linearizable',
  asking: 'checking linearizability',
  unknown: 'linearizability unknown: too many orders',
  notLinearizable: 'not linearizable',
  notSequential: 'not sequentially consistent',
  notPromised: 'not linearizable, not guaranteed',
  toWrong: (seq: number) => `Go to the first wrong operation, event ${seq}`,
  outcomes: ({ ok, fail, unknown }: { readonly ok: number; readonly fail: number; readonly unknown: number }) =>
    [
      `${formatNumber(ok)} ok`,
      ...(fail > 0 ? [`${formatNumber(fail)} failed`] : []),
      ...(unknown > 0 ? [`${formatNumber(unknown)} unknown`] : []),
    ].join(', '),
  waiting: (count: number, first: string, why: string) =>
    count === 1
      ? `1 operation waiting: ${first} (${why})`
      : `${formatNumber(count)} operations waiting, starting with ${first} (${why})`,
  waits: (command: string, client: NodeId, why: string) => `${client}: ${command} is waiting (${why})`,
  reasons: {
    onItsWay: (to: NodeId) => `on its way to ${to}`,
    held: (to: NodeId) => `held on its way to ${to}`,
    lost: (to: NodeId) => `its message to ${to} was lost`,
    down: (to: NodeId) => `${to} is down`,
    paused: (to: NodeId) => `${to} is paused`,
    waitsForDisk: (to: NodeId) => `${to} is waiting for its disk`,
    alone: (to: NodeId, reached: number, of: number) => `${to} can reach ${reached} of ${of}`,
    asked: (to: NodeId) => `${to} has not replied yet`,
    answering: (to: NodeId) => `a reply from ${to} is in flight`,
    answered: (to: NodeId) => `${to} has replied; still in progress`,
    clientDown: 'the client is down',
    unsent: 'not sent yet',
  },
  stuck: 'No further events are possible',
  held: (count: number) => groupedQuantity(count, 'message held', 'messages held'),
  paused: (nodes: readonly NodeId[]) => `${nodes.join(', ')} paused`,
  crashed: (nodes: readonly NodeId[]) => `${nodes.join(', ')} down`,
  /** Lines of the plan that did nothing. */
  idle: (lines: number) => `${groupedQuantity(lines, 'line')} of the plan had no effect`,
  idleLines: 'Plan lines that had no effect',
  idleLine: (line: string, why: Refusal) => `${line}: ${explainRefusal(why, 'en')}`,
  cost: 'Cost so far',
  costs: {
    messages: (sent: number, lost: number) =>
      `messages ${formatNumber(sent)}${lost === 0 ? '' : ` (${formatNumber(lost)} lost)`}`,
    bytes: (text: string) => `bytes ${text}`,
  },
};

export type StripStrings = typeof en;
export type WaitingStrings = (typeof en)['reasons'];

export const stripStrings = defineStrings('strip', en);
