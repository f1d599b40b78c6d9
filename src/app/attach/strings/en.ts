import type { Loss } from '#model/world.ts';
import type { Fate, TrailStrings } from './types.ts';

const LOSSES: { readonly [why in Loss['why']]: string } = {
  loss: 'lost by the network',
  cut: 'lost on a cut link',
  down: 'lost, because its receiver was down',
  drop: 'dropped',
  limit: 'lost, because too many messages were in flight',
  reset: 'lost with its connection',
};

function fateText(fate: Fate): string {
  if (fate.kind === 'lost') return LOSSES[fate.why];
  if (fate.kind !== 'arrived') return fate.kind === 'held' ? 'still held' : 'still in flight';
  return `arrived after ${fate.after} ms${fate.overtakenBy === null ? '' : `; overtaken by ${fate.overtakenBy}`}`;
}

export const trailEnglish: TrailStrings = {
  title: (value) => `Where ${value.length > 40 ? `${value.slice(0, 40)}…` : value} went`,
  missed: (server) => `What may not have reached ${server}`,
  origin: (server, op, at) => `a client sent it to ${server} at ${at} ms (${op})`,
  message: (id, type, sent, fate) => `${id} ${type} sent at ${sent} ms, ${fateText(fate)}`,
  more: (count) => `and ${count} more ${count === 1 ? 'message' : 'messages'}`,
  notSent: (server, reached) =>
    `it was found in no message to ${server}${reached.length === 0 ? '' : `; it reached ${reached.join(', ')}`}`,
  crashed: (node, at) => `${node} crashed at ${at} ms`,
  crashedWithIt: (node, at) => `${node} crashed at ${at} ms, after it had been sent the value`,
};
