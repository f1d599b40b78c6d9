/** English descriptions of the properties and of their violations. */
import { plural, quantity } from '#base/english.ts';
import { propertyTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { PropertyParams } from '#protocols/ring/verify/properties.ts';
import { hasOrHave, list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { operation, versions, writtenValue } from './en-phrases.ts';

export const englishProperties = propertyTexts<PropertyParams>(
  {
    Fresh: `Overlapping quorums read the latest write
      If R + W > N and no fallback server is used, a read that begins after a write was acknowledged returns that write or one that replaced it. Under last-writer-wins, it returns a write with at least the same timestamp. A removal, or a change of the ring that a server has not heard of, can still hide a write.`,
    Resurrection: `Deleted values do not return
      With overlapping quorums and no fallback server, a read that begins after a delete was acknowledged never returns a deleted value, unless a removal or a missed change of the ring hides the delete.`,
    Genuine: `Reads return only written values
      A read returns only values that were written under its key.`,
    ExactSiblings: `Siblings are exactly the concurrent writes
      Two versions are siblings if neither writer had read the other. A version is removed only if the writer of a later one had read it.`,
    WriteQuorum: `An acknowledged write has W copies
      When a write is acknowledged, W servers have it on disk. With a sloppy quorum, copies stored for other servers also count, even if a leaving server has since passed its copy on.`,
    AckOnDisk: `Copies are on disk before they are acknowledged
      A server syncs a copy to disk before acknowledging it.`,
    Durable: `Acknowledged writes are durable
      An acknowledged write, or one that replaced it, is on some disk.`,
    GreatestStamp: `The greatest timestamp wins
      Under last-writer-wins, a copy is replaced only by one with a greater timestamp.`,
    RingForward: `Ring changes are not undone or repeated
      A server never replaces its version of the ring with an older one, even after a crash. A join, leave or removal takes effect at most once, and only if the ring allows it. Its client reports the true outcome.`,
    PreferenceList: `Requests go to the preference list
      A coordinator contacts the key’s replicas according to its ring: the next N distinct servers clockwise, in different racks if possible.`,
    QuorumMoved: `A write quorum survives membership changes
      When a server has joined or left, W of the servers that now store a key have every acknowledged write, or all of them if fewer remain. This does not cover writes that used a fallback server or had a copy on a removed server, or keys that a server moves without having heard of another change.`,
    HintsHome: `Hints are delivered
      Once faults stop, every hint reaches its server within a bounded time.`,
    TreesEqual: `Replicas converge
      Once faults and writes stop, all replicas of a key converge within a bounded time.`,
    ReadRepaired: `Read repair updates stale replicas
      Without faults, a replica that a read found to be stale is updated within a bounded time.`,
    Written: `A write was acknowledged
      A client’s write was acknowledged.`,
    Siblings: `Siblings were read
      A read returned several concurrent values.`,
    Stale: `A read was stale
      A read did not return a write that was acknowledged before the read began.`,
    NewThenOld: `A newer value was read before an older one
      A read returned a value, and a later read did not, so the store is not linearizable.`,
    HintDelivered: `A hint was delivered
      A server received the writes that another one had stored for it.`,
    AcknowledgedLost: `An acknowledged write was lost to clock skew
      Under last-writer-wins, a write was acknowledged but dropped, because an earlier one had a greater timestamp.`,
  },
  {
    Fresh: ({ op, key, version, value, found }) =>
      `The read ${op} of ${key} began after ${operation(version)} (${writtenValue(value)}) was acknowledged, but returns ${versions(found)}.`,
    Resurrection: ({ op, key, version, back }) =>
      `The read ${op} of ${key} returns ${versions([back])}, which ${operation(version)} had deleted.`,
    Genuine: ({ op, key, value }) =>
      `The read ${op} of ${key} returns ${writtenValue(value)}, which was never written.`,
    ExactSiblings: ({ node, key, why, version, other, found }) =>
      why === 'lost'
        ? `${node} no longer has ${versions([version])} of ${key}, although no writer of ${versions(found)} had read it.`
        : `${node} keeps ${versions([version])} of ${key} as a sibling of ${versions([other ?? ''])}, whose writer had read it.`,
    WriteQuorum: ({ node, key, version, value, holders, needs }) =>
      `${node} acknowledges ${operation(version)} of ${key} (${writtenValue(value)}), but only ${holders.length} of ${needs} required disks ${plural(holders.length, 'has', 'have')} it${holders.length === 0 ? '' : `: ${list(holders)}`}.`,
    AckOnDisk: ({ node, key, to }) => `${node} acknowledges ${key} to ${to} without syncing it to disk.`,
    Durable: ({ node, key, version, value }) =>
      `${operation(version)} of ${key} (${writtenValue(value)}) was acknowledged, but ${node} has lost the last copy on disk.`,
    GreatestStamp: ({ node, key, was, is }) =>
      `${node} replaces its copy of ${key} (timestamp ${was}) with ${is === null ? 'nothing' : `a version with timestamp ${is}`}.`,
    RingForward(params) {
      if ('mistake' in params) {
        const command = `${params.op} (${params.kind} ${params.target})`;
        return {
          'not-allowed': `${params.node} applies ${command}, which it should have refused.`,
          'no-effect': `${params.node} reports that ${command} has succeeded, but no server has applied it.`,
          misreported: `${params.node} reports an outcome for ${command} that does not match the response.`,
        }[params.mistake];
      }
      return 'op' in params
        ? `${params.node} has applied ${params.op} (${params.kind} ${params.target})${params.isRepeated ? ' for the second time' : ', which was reported to its client as failed'}.`
        : `${params.node} had ring version ${params.was}, and goes back to version ${params.is}.`;
    },
    PreferenceList: ({ node, key, said, right }) =>
      `${node} asks ${list(said)} for ${key}, but according to its ring, the key belongs to ${list(right)}.`,
    QuorumMoved: ({ node, key, version, value, holders, list: all, needs }) =>
      `Now that ${node} has joined or left, ${key} belongs to ${list(all)}, but ${holders.length === 0 ? 'none of them has' : `only ${list(holders)} ${hasOrHave(holders)}`} ${operation(version)} (${writtenValue(value)}); ${needs} must have it.`,
    HintsHome: ({ node, home, key, since }) =>
      `${node} has kept ${key} for ${home} for ${since} ms, although there are no faults.`,
    TreesEqual: ({ key, node, other, since }) =>
      `${other === null ? `${node} still stores ${key} without being one of its replicas` : `${node} and ${other} have different copies of ${key}`}, although there have been no faults and no writes for ${since} ms.`,
    ReadRepaired: ({ node, home, key, since }) =>
      `A read at ${node} found a stale copy of ${key} on ${home}, and ${since} ms later it is still there.`,
    Written: ({ op, key }) => `${op} has written ${key}.`,
    Siblings: ({ op, key, values }) =>
      `${op} returns ${quantity(values.length, 'value')} of ${key}: ${list(values.map((value) => `“${value}”`))}.`,
    Stale: ({ op, key, version, value }) =>
      `${op} of ${key} does not return ${operation(version)} (${writtenValue(value)}).`,
    NewThenOld: ({ op, key, shown }) =>
      `${op} of ${key} does not return ${versions([shown])}, which another read had returned before.`,
    HintDelivered: ({ node, home, key }) => `${node} has delivered ${key} to ${home}.`,
    AcknowledgedLost: ({ node, key, version, value, kept }) =>
      `${node} acknowledges ${operation(version)} of ${key} (${writtenValue(value)}) but keeps ${writtenValue(kept)}, which has a greater timestamp.`,
  },
);
