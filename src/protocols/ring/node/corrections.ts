/** Fixes to the ring that older saved runs replay without. */
import { correctionChecker, type Corrections } from '#model/corrections.ts';

export const RING_CORRECTIONS = {
  'name-after-restart': {
    since: 8,
    protects: ['ExactSiblings'],
    text: 'A server of the ring numbers its versions under a new name after each restart, because its disk may have been replaced.',
  },
  'transfer-replies': {
    since: 8,
    protects: ['Durable', 'QuorumMoved'],
    text: 'A reply to a handover or a fetch counts only if its sender had the same ring as its receiver.',
  },
  'ring-commands-once': {
    since: 8,
    protects: ['RingForward'],
    text: 'A join, leave or removal takes effect once, and a retry gets the original response.',
  },
  'hand-over-everything': {
    since: 8,
    text: 'A server leaves the ring only when other members have its hints and all of its keys.',
  },
  'last-server-stays': {
    since: 8,
    text: 'The last server cannot leave the ring or be removed, even if departures overlap.',
  },
  'keys-in-batches': {
    since: 8,
    text: 'A server of the ring sends and stores large numbers of keys in batches.',
  },
  'initial-values-converge': {
    since: 8,
    text: 'Replicas whose starting disks have different values for a key converge on one of them.',
  },
  'moves-take-turns': {
    since: 8,
    text: 'Joins and departures that overlap take turns, so that a server has its keys before it becomes their replica.',
  },
  'late-hints-returned': {
    since: 8,
    text: 'A hint that is stored after its server has left the ring goes to the key’s new replicas.',
  },
  'concurrent-rings': {
    since: 8,
    text: 'A replica tells a coordinator about changes to the ring even if the coordinator knows of as many other changes.',
  },
  'reads-count-current-replicas': {
    since: 9,
    protects: ['Fresh'],
    text: 'A read with a sloppy quorum counts only the replies of the key’s current replicas and of members that substitute for them.',
  },
  'own-removal-redirected': {
    since: 9,
    text: 'A server that is asked to remove itself from the ring redirects the client to another member.',
  },
  'departures-keep-quorums': {
    since: 9,
    text: 'A server cannot leave the ring or be removed if fewer than R or W members would remain.',
  },
  'leave-failed-coordinator': {
    since: 9,
    text: 'A client of the ring retries a read on the next server if its coordinator cannot reach enough replicas.',
  },
  'smart-clients-skip-silent-servers': {
    since: 9,
    text: 'A client that knows the ring turns to the next replica of a key once the first has failed to respond.',
  },
  'coordinator-replies-through-forwarders': {
    since: 9,
    text: 'The response to a forwarded write returns through the servers that forwarded it.',
  },
} as const satisfies Corrections;

export const lacks = correctionChecker<keyof typeof RING_CORRECTIONS>();
