/**
 * Runs one node in a worker, with one response per request. The node's memory is lost when the worker is terminated.
 */
import type { NodeAnswer } from '#kernel/commit.ts';
import { answerOrError } from '#kernel/answer.ts';
import type { Protocol } from '#model/protocol.ts';
import { pack, type Mirror } from './mirror.ts';
import type { FromNode, ToNode } from './wire.ts';

/** `load` finds a protocol by name, and `post` sends a response. Throws on an unexpected message. */
export function nodeLoop(
  build: string,
  load: (protocol: string) => Promise<Protocol>,
  post: (message: FromNode) => void,
): (message: ToNode) => void {
  let protocol: Protocol;
  let mirror: Mirror = { state: null, durable: null };

  const greet = async (name: string): Promise<void> => {
    try {
      protocol = await load(name);
      post({ type: 'ready', build });
    } catch (error) {
      post({ type: 'unfit', reason: error instanceof Error ? error.message : String(error) });
    }
  };
  const answer = (given: unknown, reply: NodeAnswer): void => {
    if ('error' in reply) return post({ type: 'threw', error: reply.error });
    const [next, packed] = pack(mirror, given, reply.step);
    post({ type: 'stepped', ...packed });
    mirror = next;
  };

  return (message) => {
    switch (message.type) {
      case 'hello':
        // If the builds differ, the page sees that in the response, so there is no point in loading the protocol.
        if (message.build === build) void greet(message.protocol);
        else post({ type: 'ready', build });
        break;
      case 'boot': {
        const { env, durable, clock } = message;
        mirror = { state: null, durable };
        answer(
          [env, durable],
          answerOrError(() => protocol.boot(env, durable, clock)),
        );
        break;
      }
      case 'resume':
        mirror = { state: message.state, durable: message.durable };
        post({ type: 'resumed' });
        break;
      case 'step':
        answer(
          message.input,
          answerOrError(() => protocol.step(mirror.state, message.input)),
        );
        break;
    }
  };
}
