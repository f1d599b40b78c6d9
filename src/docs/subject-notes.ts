/** The sections of a subject's reference page that cannot be generated from its plugin. */
import type { Section } from './markdown.ts';

export const SUBJECT_NOTES: { readonly [subject: string]: readonly Section[] } = {
  'two-phase': [
    {
      title: 'Which participant has a key',
      text: `A key is assigned to a participant by its first letter, so \`account1\` and \`account2\` always share one. For a
transaction that spans participants, use keys with consecutive first letters, such as x and y.`,
    },
  ],
  ring: [
    {
      title: 'Hashing and spare servers',
      text: `Keys and tokens are hashed with 32-bit Murmur3, unless \`positions\` places a server’s tokens.

The scenario \`clockwise-write\` has spare servers that are not on the ring yet, including n7 and n8. Name them in a
\`partition\`, or they reach both sides. Any \`--servers\`, even 8, selects a version without background repair.`,
    },
    {
      title: 'Forwarding, leaving and restarting',
      text: `A server that is not one of a key’s replicas forwards a write to the first healthy replica. If it gets no response
within twice the coordinator timeout, it tries the next replica, and finally a fallback server. If the first coordinator
was only slow, the write gets two versions, [as in Riak](https://github.com/basho/riak_kv/issues/1188).

A leaving server remains a member until it has handed over its keys and hints, and until enough of the remaining
members have heard that it is leaving. The last server cannot leave. If all members begin to leave at once, the first by
name cancels its departure.

After a restart, n1 numbers its versions under a new name (\`n1r1\`, then \`n1r2\`), because its disk may be empty or an
old backup. If starting disks give a key different values, the replicas converge on the one that sorts last.`,
    },
  ],
};
