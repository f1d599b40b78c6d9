/** This is all that a node's worker needs of the kernel, so it must import nothing but types. */
import type { Step } from '#model/protocol.ts';
import type { NodeAnswer } from './commit.ts';

/** Catches an exception from a node's code, so that it crashes only that node. */
export function answerOrError<S, M, D>(step: () => Step<S, M, D>): NodeAnswer<S, M, D> {
  try {
    return { step: step() };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}
