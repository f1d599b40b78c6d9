/** Why Paxos takes a step, where neither its note nor its round says so. */
import { defineStrings } from '#model/language.ts';

const en = {
  free: 'A chosen value has the votes of a quorum, so a quorum of promises that overlaps it would have reported a vote.',
  forced: 'A proposer adopts the reported value with the highest ballot. Promises that have not arrived do not count.',
  promise:
    'The higher ballot’s proposer relies on the votes that were reported to it, so no vote may be added in a lower ballot.',
};

export const paxosReasonStrings = defineStrings('paxos-reasons', en);
