import { expect, test } from 'vitest';
import plugin from '#protocols/zookeeper-lock/index.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';

test.each(['evict x 0', 'revoke x'])(
  '%s does not deny its effect after a lost response',
  { tags: 'slow' },
  (command) => {
    const plan = `500ms request c1 lock x; 1500ms request c2 ${command}; 1525ms hold n2>c2; 3s request c3 lock x`;
    const { fixed, old } = correctionPair(plugin, 'repeated-revocation-unknown', plan, {
      clients: 3,
      network: { latency: '10ms' },
      settings: { revocable: true },
    });
    const token: unknown = expect.any(Number);
    expect(fixed.violated).toEqual([]);
    expect(fixed.results).toEqual([token, 'unknown', ...(command === 'revoke x' ? [null] : []), token]);
    expect(old.results).toEqual(fixed.results.with(1, 'nobody'));
  },
);
