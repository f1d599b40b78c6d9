/** The keys that act on the selection, in the order in which the help lists them. */
export const FAULT_KEYS = [
  ['crash', 'c'],
  ['restart', 'r'],
  ['pause', 'p'],
  ['fire', 't'],
  ['isolate', 'i'],
  ['request', 'q'],
  ['cutBoth', 'x'],
  ['cutOne', 'f'],
  ['cutOther', 'b'],
  ['reset', 'z'],
  ['hold', 'h'],
  ['deliver', 'r'],
  ['drop', 'Delete'],
] as const;

/** Example node names for labels that mention the two ends of a link. */
export function sampleNodes(id: (typeof FAULT_KEYS)[number][0]): readonly string[] {
  return id === 'cutOther' ? ['n2', 'n1'] : ['n1', 'n2'];
}
