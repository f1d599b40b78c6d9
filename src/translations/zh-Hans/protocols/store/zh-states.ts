/** A node's state as a predicate. Only the leader's is a noun, which needs a verb. */
export const isIn = (state: string): string => (state === 'Leader' ? '是 Leader' : state);
