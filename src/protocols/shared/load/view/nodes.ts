/** How load generators, nodes with queues and their messages are shown. */
import { firstValue, valuesOf } from '#base/sorted-map.ts';
import type { NodeSummary, ShownValue } from '#model/stage-view.ts';
import type { Field } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';
import type { MessageView, NodeView } from '#model/view.ts';
import { labelFor } from '#protocols/shared/kit/view/stage.ts';
import { fieldsOfMessage, titled } from '#protocols/shared/kit/view/view.ts';
import type { GeneratorState } from '#protocols/shared/load/node/generator-state.ts';
import type { LoadMessage } from '#protocols/shared/load/node/wire.ts';
import type { Working } from '#protocols/shared/load/node/work-state.ts';
import type { LoadViewStrings } from '#protocols/shared/load/strings/view.ts';
import { writeValue } from '#model/value-text.ts';

const LISTED_REQUESTS = 8;

/** Returns null if the client sends only single requests. */
function describeLoad({ schedule: { loop, rate, users } }: GeneratorState, strings: LoadViewStrings): string | null {
  if (loop === 'closed') return users > 0 ? strings.users(users) : null;
  return rate === 0 ? null : loop === 'paced' ? strings.paced(rate) : strings.rate(rate);
}

/** How long ago a paced client should have sent its next request. */
export function delayOf({ schedule, nextArrival }: GeneratorState, now: Millis): Millis {
  return schedule.loop === 'paced' && nextArrival !== null ? Math.max(0, Math.floor(now - nextArrival)) : 0;
}

function listIds(ids: readonly string[], total: number, strings: LoadViewStrings): string {
  return total === 0 ? strings.none : `${ids.join(', ')}${total > ids.length ? ', …' : ''}`;
}

/** `state` is null if the client is down. */
export function generatorView(state: GeneratorState | null, strings: LoadViewStrings): NodeView {
  const look = { role: strings.client, tone: 'idle', epoch: null, timer: null } as const;
  if (state === null) return { ...look, fields: [] };
  const { open, requests, breaker } = state;
  const load = describeLoad(state, strings);
  const ids = valuesOf(open, LISTED_REQUESTS).map(({ request }) => request.id);
  const label = [load, open.size > 0 ? strings.open(open.size) : null].filter(Boolean).join(' · ');
  return {
    ...look,
    ...(label !== '' && { chip: label }),
    acts: ['get /', load === null ? 'load 20/s' : 'load off'],
    fields: titled(strings.fields, 'memory', {
      load: load ?? strings.none,
      requests: String(requests),
      open: listIds(ids, open.size, strings),
      breaker: strings.breaker[breaker.state],
    }),
  };
}

export function generatorSummary(state: GeneratorState | null, strings: LoadViewStrings): NodeSummary {
  if (state === null) return { values: [] };
  const [load, { open }] = [describeLoad(state, strings), state];
  const id = firstValue(open)?.request.id;
  if (load !== null) return { values: [{ text: load, state: 'plain' }], note: strings.open(open.size) };
  if (open.size > 1) return { values: [{ text: strings.open(open.size), state: 'pending' }] };
  return { values: id === undefined ? [] : [{ ...labelFor(strings.waitsFor(id), id), state: 'pending' }] };
}

export function workFields(state: Working<unknown>, strings: LoadViewStrings): readonly Field[] {
  const { running, queue, received, served, wasted, rejected } = state;
  const [working, waiting] = [
    running.slice(0, LISTED_REQUESTS).map(({ job }) => job),
    valuesOf(queue, LISTED_REQUESTS),
  ];
  return titled(strings.fields, 'memory', {
    working: listIds(
      working.map(({ task }) => task.id),
      running.length,
      strings,
    ),
    waiting: listIds(
      waiting.map(({ task }) => task.id),
      queue.size,
      strings,
    ),
    received: String(received),
    served: String(served),
    wasted: String(wasted),
    rejected: String(rejected),
  });
}

export function workValues({ running, queue }: Working<unknown>, strings: LoadViewStrings): readonly ShownValue[] {
  const id = running[0]?.job.task.id;
  if (id === undefined) return [{ text: strings.idle, state: 'none' }];
  const work = running.length > 1 ? { text: strings.working(running.length) } : labelFor(strings.worksOn(id), id);
  const waiting: ShownValue = { text: strings.waiting(queue.size), state: 'pending' };
  return [{ ...work, state: 'settled' }, ...(queue.size > 0 ? [waiting] : [])];
}

export function loadMessageView(message: LoadMessage, strings: LoadViewStrings): MessageView {
  const { type, id } = message;
  const fields = fieldsOfMessage(message, writeValue);
  const look = { type, kind: 'request', answer: null, epoch: null, fields } as const;
  if (type === 'Cancel') return { ...look, label: strings.cancel(id) };
  if (type === 'Request') return { ...look, label: strings.request(id, message.attempt) };
  const label = strings.response(id, strings.statuses[message.status]);
  return { ...look, kind: 'reply', label, answer: message.status === 'ok' ? 'yes' : 'no' };
}
