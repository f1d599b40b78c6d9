import { expect, test } from 'vitest';
import ring from '#protocols/ring/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';

test('a read moves on from a coordinator that is cut off from the replicas', { tags: 'slow' }, () => {
  const plan = '0s request c2 put x 1; 500ms partition n1 | n2,n3,n4,n5; 1s request c1 get x; 6s crash n1';
  const { fixed, old } = correctionPair(ring, 'leave-failed-coordinator', plan, { clients: 2 });
  expect(fixed.results[1]).toEqual('1');
  expect(old.results[1]).toBe('fail');
});
