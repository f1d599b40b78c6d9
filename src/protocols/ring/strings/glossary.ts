/** Glossary entries for the ring store. */
import { defineStrings } from '#model/language.ts';
import { glossary } from '#protocols/shared/kit/strings/glossary.ts';

const en = glossary({
  'ring, [the ring]':
    'Keys and servers are placed on a circle by their hashes. A key belongs to the next servers clockwise.',
  'ring version, known ring version':
    'A number that increases with every membership change. Servers spread the newest ring by gossip.',
  copies: 'The values that servers store for a key. N servers store each key.',
  'replica, replicas': 'One of the N servers that store a key. They are the first N servers clockwise from the key.',
  'quorum, quorums':
    'A write waits for W copies, and a read for R replies. If R + W > N, every read quorum overlaps every write quorum.',
  'coordinator, coordinates': 'The server that handles a client’s request and contacts the key’s replicas.',
  'siblings, sibling':
    'Values from concurrent writes, where neither client had read the other’s value. A client can merge them.',
  'hint, hints, hints for others, hinted handoff':
    'A write that is stored for an unavailable server and sent to it when it is back (hinted handoff).',
  'repair, read repair':
    'Bringing stale copies up to date, either when a read finds them or when servers compare hash trees.',
  'staleness of reads': 'A measure of how many acknowledged writes the reads missed.',
  'tombstone, tombstones': 'A marker that replaces a deleted value, so that a stale copy cannot bring it back.',
  suspects: 'Servers that have not replied and may be down.',
  'versions read': 'The versions that the client has read. Its next write to the key replaces these.',
  'preference list, preference lists':
    'The servers that store a key, in the order in which they follow it on the ring.',
  'sloppy quorum, sloppy quorums':
    'A quorum in which other servers stand in for unreachable ones. A read and a write may then have no server in common.',
  'version, versions, version vector, version vectors':
    'Each value carries counters that record which writes its writer had seen. They distinguish a newer value from a concurrent one.',
  'anti-entropy': 'Servers compare their copies in the background and exchange what differs.',
  'hash tree, hash trees, Merkle tree, Merkle trees':
    'Hashes of keys, and hashes of those hashes. Two servers find a differing key without sending all keys.',
  gossip: 'Servers regularly exchange their view of the ring’s members until all of them agree.',
  '[store]': 'The keys that this server stores, with their values and versions.',
});

export const ringGlossary = defineStrings('ringGlossary', en);
