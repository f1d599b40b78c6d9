/** @module-tag slow */
// Keys are user input, so a key named like a member of Object.prototype must behave like any other.
import { describe, expect, test } from 'vitest';
import { run } from './index.ts';

describe.each([
  'raft',
  'multi-paxos',
  'zab',
  'two-phase',
  'three-phase',
  'ring',
  'primary-backup',
  'multi-primary',
  'sharded',
] as const)('%s', (protocol) => {
  const outcome = (key: string) => {
    const plan = `1s request c1 get ${key}\n2s request c1 put ${key} 1\n3s request c1 get ${key}`;
    const { ok, operations } = run(protocol, { plan, until: 4_000 });
    return {
      ok,
      answers: operations.map(({ outcome, result }) => JSON.stringify([outcome, result]).replaceAll(key, 'KEY')),
    };
  };

  test.each(['constructor', 'toString', '__proto__'])('reads and writes the key %s', (key) => {
    const usual = outcome('usual');
    expect(usual.answers[2]).toContain('"1"');
    expect(outcome(key)).toEqual(usual);
  });
});
