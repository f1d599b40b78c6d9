/** The words for one direction of a link, between two nodes or two sites. */
import { joinPhrases } from '#base/prose.ts';
import type { Link } from '#model/world.ts';
import type { SelectedStrings } from '#ui/run/panels/strings/drawers.ts';

/** For example 'cut' or 'healthy, 2 messages in flight'. */
export function describeCondition(link: Link | undefined, inFlight: number, strings: SelectedStrings): string {
  const faults = listFaults(link, strings);
  return joinPhrases([
    ...(faults.length === 0 ? [strings.healthy] : faults),
    ...(inFlight > 0 ? [strings.inFlight(inFlight)] : []),
  ]);
}

export function listFaults(link: Link | undefined, strings: SelectedStrings): readonly string[] {
  if (link === undefined) return [];
  return [
    ...(link.cut ? [strings.cut] : []),
    ...(link.held ? [strings.heldLink] : []),
    ...(link.latency === null ? [] : [strings.slow(`${link.latency[0]}–${link.latency[1]} ms`)]),
    ...(link.loss === null ? [] : [strings.lossy(`${Math.round(link.loss * 1000) / 10}%`)]),
  ];
}
