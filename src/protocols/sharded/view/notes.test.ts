/** Each note's text must be true of the run that shows it, even when its rule is off. */
import sharded from '#protocols/sharded/index.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { testClaims } from '#testing/narration/note-claims.ts';

const move = { group: 'g2', shard: 0, config: 1, of: 'g1', to: 'g1', keys: 2 };
const transaction = { group: 'g2', tid: 'c1.2/g2.3', client: 'c1', coordinator: 'g2', participants: ['g1'], to: 'g1' };

testClaims<ShardedRule>(sharded, [
  ['config-applied', 'install-before-serve', 'must fetch shard 0 before', { ...move, pulls: [0], leaves: [] }],
  ['gives', 'delete-after-ack', 'kept until g1 has the shard', move],
  ['deleted', 'delete-after-ack', 'g1 has the shard in its log', move],
  ['settled', 'configs-in-order', 'asks for the next configuration', move],
  ['began', 'locks-until-decision', 'locked', transaction],
  ['voted', 'locks-until-decision', 'locked', { ...transaction, yes: true, why: null }],
  ['presumed', 'end-after-acks', 'until every group had acknowledged', transaction],
  ['ended', 'end-after-acks', 'All participants have acknowledged', transaction],
]);
