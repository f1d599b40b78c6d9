/** The names of nodes. Programs are called as in Maelstrom, since some have `n0` written into them. */
import type { NodeId } from '#model/protocol.ts';

/** By their names in the lab, in whose texts a dash joins the ends of a link. */
export const SERVICES = { linkv: 'lin-kv', seqkv: 'seq-kv', lwwkv: 'lww-kv', lintso: 'lin-tso' } as const;

export type ServiceId = keyof typeof SERVICES;

export const SERVICE_IDS = Object.keys(SERVICES) as readonly ServiceId[];

export const MOST_PROGRAMS = 25;
export const MOST_CLIENTS = 50;

export function isService(id: NodeId): id is ServiceId {
  return Object.hasOwn(SERVICES, id);
}

export function isProgram(id: NodeId): boolean {
  return /^n\d+$/.test(id);
}

/** What programs call a node. */
export function addressOf(id: NodeId): string {
  return isService(id) ? SERVICES[id] : id;
}

export function nodeAt(address: string): NodeId {
  return SERVICE_IDS.find((id) => SERVICES[id] === address) ?? address;
}
