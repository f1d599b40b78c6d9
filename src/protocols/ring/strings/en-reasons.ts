/** Why the ring takes a step, where neither its note nor its round says so. */
import { defineStrings } from '#model/language.ts';

const en = {
  writeQuorum:
    'Waiting for W copies is a trade-off: a higher W survives more failures afterwards, and a lower W needs fewer servers to respond.',
  versions:
    'Replicas do not vote. Each compares the version with those that it has, and keeps whatever is not superseded.',
  acknowledged:
    'The coordinator waits for only W copies, so any further replica may be slow or down without delaying the client.',
  readQuorum:
    'If R + W > N, and reads and writes use the same N servers, a read hears from a server that stored the last acknowledged write.',
  sloppy:
    'In a sloppy quorum, a copy on a fallback server counts towards W, so writes can succeed while replicas are unreachable.',
  hints: 'Reads go to a key’s own replicas when they are reachable, so the copy has to return there.',
  deletion:
    'A server deletes its copy only after the receiver has confirmed it, so that a lost message cannot lose the data.',
  arcs: 'A key belongs to the next servers clockwise, so a change of members affects only the arcs just before that server.',
  serves: 'Had it served reads earlier, it would have found nothing for keys that were still on their way.',
};

export const ringReasonStrings = defineStrings('ring-reasons', en);
