/** The counts of a run's traffic as phrases, for the page and the command line. */
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Traffic } from '#model/load/traffic.ts';
import { measureStrings } from './strings/strings.ts';

export interface TrafficText {
  readonly responses: string;
  readonly balancer: string;
  /** Only the servers at which something went wrong. */
  readonly servers: readonly (readonly [node: NodeId, text: string])[];
}

export function describeTraffic(traffic: Traffic, language: Language): TrafficText {
  const strings = measureStrings[language].traffic;
  const servers = Object.entries(traffic.servers)
    .filter(([, one]) => Object.keys(one.errors).length + one.abandoned + one.ejections + one.markedDown > 0)
    .map(([node, one]) => [node, strings.server(one)] as const);
  return { responses: strings.responses(traffic), balancer: strings.balancer(traffic), servers };
}
