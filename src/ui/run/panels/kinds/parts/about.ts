/** Helpers for a plugin's sentences, which may or may not name the node that they describe. */
import { patternOfNames } from '#model/name-syntax.ts';

export function namesNode(text: string, node: string): boolean {
  return text.startsWith(node) && /^(?:$|[^\w])/.test(text.slice(node.length));
}

/** Returns the text before and after the node's name. If the name does not occur, the first part is empty. */
export function aroundName(text: string, node: string): readonly [before: string, after: string] {
  const place = new RegExp(patternOfNames([node])).exec(text)?.index ?? -1;
  return place < 0 ? ['', ` ${text}`] : [text.slice(0, place), text.slice(place + node.length)];
}
