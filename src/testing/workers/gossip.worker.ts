/** A real worker for tests: the standard node loop running the gossip protocol. */
import { BUILD } from '#hosts/build.ts';
import { nodeLoop } from '#hosts/nodes/node-loop.ts';
import type { ToNode } from '#hosts/nodes/wire.ts';
import type { Protocol } from '#model/protocol.ts';
import { gossip } from '#testing/toy-protocols/gossip.ts';

const receive = nodeLoop(
  BUILD,
  async () => gossip as Protocol,
  (message) => self.postMessage(message),
);
self.onmessage = (event: MessageEvent<ToNode>) => receive(event.data);
