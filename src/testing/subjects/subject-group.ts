import { isCoreSubject } from '#app/site/subjects/strings/core.ts';
import { plugins } from '#protocols/index.ts';

/** A group for `sample` that keeps every core subject, and one other subject of each family. */
export function groupOfSubject(name: string): string {
  return isCoreSubject(name) ? name : `other ${plugins.find((plugin) => plugin.name === name)!.family}`;
}
