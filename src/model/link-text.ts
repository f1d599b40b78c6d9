import type { LinkId } from './ids.ts';

/** Prints links in their shortest form, with both directions of a pair as `n1-n2`. */
export function printLinks(ids: readonly LinkId[]): string {
  const rest = new Set(ids);
  return ids
    .flatMap((id) => {
      if (!rest.delete(id)) return [];
      const [a, b] = id.split('>');
      return rest.delete(`${b}>${a}`) ? [`${a}-${b}`] : [id];
    })
    .join();
}
