/** Short names for the lasting faults of a network. */
import type { NetworkFault } from '#app/run/network-faults.ts';
import { capitalise } from '#base/english.ts';
import type { Language } from '#model/language.ts';
import { endsOf } from '#model/world.ts';
import { networkFaultStrings } from './strings/en.ts';

/** A clause without a capital or a full stop, such as "n1’s links are slow". */
export function nameFault(fault: NetworkFault, language: Language): string {
  const strings = networkFaultStrings[language];
  switch (fault.kind) {
    case 'loss':
      return strings.loss(fault.on, fault.probability);
    case 'latency':
      return fault.isSlow && fault.on !== null ? strings.slow(fault.on) : strings.latency(fault.on, ...fault.latency);
    case 'duplication':
      return strings.duplication(fault.probability);
    case 'reordering':
      return strings.reordering;
    case 'clock':
      return strings.clock(fault.node, fault.rate);
    case 'heldLinks':
      return strings.heldLinks(fault.on);
    case 'heldMessages':
      return strings.heldMessages(fault.packets.length);
  }
}

/** The name at the start of a line. A node's name keeps its case. */
export function labelFault(fault: NetworkFault, language: Language): string {
  const name = nameFault(fault, language);
  const links = 'on' in fault && fault.on !== null ? fault.on.links : [];
  const nodes = fault.kind === 'clock' ? [fault.node] : links.flatMap((link) => endsOf(link));
  return nodes.some((node) => name.startsWith(node)) ? name : capitalise(name);
}
