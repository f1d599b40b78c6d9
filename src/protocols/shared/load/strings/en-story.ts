/** The English sentences of rounds about load generators and work queues. */
import { formatNumber, groupedQuantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { RequestOutcome } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import type { GeneratorNoteParams } from '#protocols/shared/load/node/generator-state.ts';
import { describeLoad, ENDINGS } from './en.ts';

export type NamedRequest = { readonly client: NodeId; readonly method: string; readonly uri: string };
export type Drop = 'full' | 'expired' | 'waited' | 'wasted';

/** 'c1’s GET /cart', or 'a request' for one that the story does not follow. */
export const requestName = (request: NamedRequest | null): string =>
  request === null ? 'a request' : `${request.client}’s ${request.method} ${request.uri}`;

const ms = (time: Millis): string => `${formatNumber(time)} ms`;

const DROPS: { readonly [why in Drop]: (request: string) => string } = {
  full: (request) => `refuses ${request}, because its queue is full`,
  expired: (request) => `drops ${request}, because its deadline has passed`,
  waited: (request) => `drops ${request}, because it has waited too long in the queue`,
  wasted: (request) => `finishes ${request} too late, so the work was wasted`,
};

const en = {
  names: {
    request: 'Request',
    response: 'Response',
    failure: 'Request fails',
    timeout: 'Timeout',
    load: 'Load',
    breaker: 'Circuit breaker',
    command: 'Command',
    queue: 'Queue',
    overload: 'Overload',
    speed: 'Speed',
  },
  whyOnce: 'Under load, only the first case of each kind after a fault is shown.',
  sendsInVain: ({ client, method, uri }: NamedRequest, to: NodeId) =>
    `${client} sends ${method} ${uri} to ${to}, but cannot reach it.`,
  timesOut: ({ client, method, uri }: NamedRequest, to: NodeId) =>
    `${client} gets no response to ${method} ${uri} from ${to} in time, so it gives up on this attempt.`,
  someRetry: (clients: readonly NodeId[]) =>
    `${does(clients, 'times', 'time')} out on a request and prepares to retry it.`,
  ends: (request: NamedRequest, outcome: RequestOutcome, latency: Millis, server: NodeId | null) =>
    outcome === 'ok'
      ? `${request.client} gets ${server ?? 'the server'}’s response to ${request.method} ${request.uri} after ${ms(latency)}.`
      : `${requestName(request)} ${ENDINGS[outcome]} after ${ms(latency)}.`,
  oneEnds: (client: NodeId, outcome: RequestOutcome) => `One of ${client}’s requests ${ENDINGS[outcome]}.`,
  changesLoad: (client: NodeId, load: GeneratorNoteParams['load-changes']) =>
    `${client} changes its load. ${describeLoad(load)}`,
  bursts: (client: NodeId, rate: number, length: Millis) =>
    `${client} starts a burst of ${groupedQuantity(rate, 'request')} per second for ${ms(length)}.`,
  queues: (node: NodeId, request: NamedRequest) =>
    `${node} has no free worker, so ${requestName(request)} waits in its queue.`,
  queueGrows: (nodes: readonly NodeId[], length: number) =>
    `The ${nodes.length === 1 ? `queue of ${nodes[0]} has` : `queues of ${nodeList(nodes)} have`} grown to ${groupedQuantity(length, 'request')}.`,
  drops: (node: NodeId, request: NamedRequest | null, why: Drop) => `${node} ${DROPS[why](requestName(request))}.`,
  changesSpeed: (node: NodeId, factor: number) =>
    `New work at ${node} now takes ${factor === 1 ? 'the usual time' : `${factor} times as long as usual`}.`,
};

export type LoadStoryStrings = typeof en;

export const loadStoryStrings = defineStrings('loadStory', en);
