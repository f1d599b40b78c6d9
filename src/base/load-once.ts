/** Unlike a repeated `import()`, later calls resolve before the event loop turns, and so within the user's click. */
export function loadOnce<T>(load: () => Promise<T>): () => Promise<T> {
  let loaded: T | undefined;
  return async () => (loaded ??= await load());
}
