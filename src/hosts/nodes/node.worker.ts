/** The worker of one node. It loads only its protocol's node code, without properties, views or text. */
import { BUILD } from '#hosts/build.ts';
import type { Protocol } from '#model/protocol.ts';
import { nodeLoop } from './node-loop.ts';
import type { ToNode } from './wire.ts';

const entries = import.meta.glob<{ readonly default: Protocol }>('./*/node-entry.ts', { base: '/src/protocols' });

async function loadProtocol(name: string): Promise<Protocol> {
  const load = entries[`./${name}/node-entry.ts`];
  if (load === undefined) throw new Error(`there is no protocol ${name}`);
  return (await load()).default;
}

const receive = nodeLoop(BUILD, loadProtocol, (message) => self.postMessage(message));
self.onmessage = (event: MessageEvent<ToNode>) => receive(event.data);
