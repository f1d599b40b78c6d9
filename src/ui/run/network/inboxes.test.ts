import { expect, test } from 'vitest';
import type { View } from '#model/view.ts';
import { endsOf, type Packet } from '#model/world.ts';
import type { Flight } from '#ui/run/stage/messages/flight.ts';
import { foldHeartbeats, groupByReceiver } from './inboxes.ts';

const view = { message: (message: object) => ({ ...message, label: '' }) } as unknown as View;

function flight(id: string, kind = 'request', change: Partial<Packet> = {}): Flight {
  const [from, to] = endsOf(id);
  const packet = { id, from, to, message: { kind }, sent: 0, seq: 0, due: 1, held: false, ...change };
  return { packet, stop: 1, held: packet.held, lost: null };
}

const idsOf = (flights: readonly Flight[]) => flights.map(({ packet }) => packet.id);

test('heartbeats are folded, unless they are held, manual or ahead of another message on a connection', () => {
  const onConnection = { channel: 'connection' } as const;
  const flights = [
    flight('n1>n2#1', 'heartbeat'),
    flight('n1>n2#2', 'heartbeat', { held: true }),
    flight('n1>n3#3', 'heartbeat', onConnection),
    flight('n1>n3#4', 'request', onConnection),
    flight('n1>n3#5', 'heartbeat', onConnection),
    flight('n1>n4#6', 'heartbeat'),
  ];
  const { listed, folded } = foldHeartbeats(flights, view, ({ id }) => id === 'n1>n4#6');
  expect(idsOf(listed)).toEqual(['n1>n2#2', 'n1>n3#3', 'n1>n3#4', 'n1>n4#6']);
  expect(idsOf(folded)).toEqual(['n1>n2#1', 'n1>n3#5']);
});

test('a long queue shows its oldest messages, and leaves room for the other inboxes', () => {
  const queue = Array.from({ length: 1_000 }, (_, index) => flight(`n2>n1#${index}`));
  const inboxes = groupByReceiver([...queue, flight('n2>n3#1000')], 50);
  expect(inboxes.get('n1')).toEqual(queue.slice(0, 49));
  expect(idsOf(inboxes.get('n3')!)).toEqual(['n2>n3#1000']);
});
