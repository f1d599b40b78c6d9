/** What a server of a consensus protocol has lost with its disk. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';

const en = {
  entries: (first: number, last: number) =>
    first === last ? `log entry ${last}` : `log entries ${first} ${first + 1 === last ? 'and' : 'to'} ${last}`,
  vote: (candidate: NodeId, term: number) => `its vote for ${candidate} in term ${term}`,
  promise: (ballot: string) => `its promise for ballot ${ballot}`,
  value: (value: string, ballot: string) => `its vote for ${value} in ballot ${ballot}`,
  slots: (count: number) => (count === 1 ? 'its vote in one slot' : `its votes in ${count} slots`),
  snapshot: (slot: number) => `its snapshot up to slot ${slot}`,
  epoch: (epoch: number) => `the record that it accepted epoch ${epoch}`,
  history: (zxid: string) => `its history up to ${zxid}`,
  historyAfter: (zxid: string) => `its history after ${zxid}`,
};

export const lostDataStrings = defineStrings('lostData', en);
