/** Each note's text must be true of the run that shows it, even when its rule is off. */
import ring from '#protocols/ring/index.ts';
import type { RingRule } from '#protocols/ring/node/rules.ts';
import { testClaims } from '#testing/narration/note-claims.ts';

const put = { op: 'c1.1', key: 'x', value: '1' };
const asked = { ...put, to: ['n3', 'n2', 'n1'], needs: 2, of: 3 };

testClaims<RingRule>(ring, [
  ['writes-version', 'client-context', 'versions up to n3:1', { ...put, seen: ['n3:1'], beside: [], actor: 'n3' }],
  ['writes-version', 'dots', 'nothing is replaced', { ...put, seen: [], beside: [], actor: 'n3' }],
  ['stamps-version', 'greatest-timestamp', 'The greatest timestamp wins', { ...put, at: 110 }],
  ['asks-for-copies', 'write-quorum', 'when W = 2 of them have it', asked],
  ['asks-for-reads', 'read-quorum', 'after R = 2 of them reply', asked],
  ['stands-in', 'hinted-handoff', 'When n4 is back', { ...put, node: 'n1', home: 'n4' }],
  ['write-done', 'hints-do-not-count', 'n2 and n3 have stored x', { ...put, nodes: ['n2', 'n3'], needs: 2 }],
  ['compares-roots', 'hash-versions', 'Equal hashes mean equal data', { peer: 'n1', arcs: 3 }],
  ['begins-to-join', 'write-to-joining', 'n3 receives writes for them', { arcs: 2, sources: ['n1'] }],
  ['learns-removed', 'keep-until-handed-over', 'sends them to the owners', { keys: 2 }],
]);
