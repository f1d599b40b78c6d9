/** Without each rule, a property is violated. */
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import type { RingRule } from '#protocols/ring/node/rules.ts';
import { expect, test } from 'vitest';
import ring from '#protocols/ring/index.ts';
import type { RingProperty } from './properties.ts';
import type { ScenarioId } from '#protocols/ring/scenarios/scenarios.ts';
import { randomRing } from './random-tests.ts';

const PROOFS: Proofs<RingRule, RingProperty, ScenarioId> = {
  'write-quorum': { property: 'WriteQuorum', scenarioId: 'write-quorum-off' },
  'read-quorum': { property: 'Fresh', scenarioId: 'read-quorum-off' },
  'persist-before-ack': { property: 'AckOnDisk', scenarioId: 'persist-off' },
  'hints-do-not-count': { property: 'Fresh', scenarioId: 'hints-count' },
  'hinted-handoff': { property: 'HintsHome', scenarioId: 'hints-stay' },
  'hint-until-delivered': { property: 'Durable', scenarioId: 'hint-dropped' },
  'read-repair': { property: 'ReadRepaired', scenarioId: 'no-read-repair' },
  'anti-entropy': { property: 'TreesEqual', scenarioId: 'no-anti-entropy' },
  'hash-versions': { property: 'TreesEqual', scenarioId: 'hash-names-only' },
  dots: { property: 'ExactSiblings', scenarioId: 'plain-vectors' },
  'client-context': { property: 'ExactSiblings', scenarioId: 'context-ignored' },
  'fresh-names': { property: 'ExactSiblings', scenarioId: 'names-reused' },
  tombstones: { property: 'Resurrection', scenarioId: 'no-tombstones' },
  'greatest-timestamp': { property: 'GreatestStamp', scenarioId: 'last-arrival' },
  'stream-before-serve': { property: 'QuorumMoved', scenarioId: 'serve-unready' },
  'write-to-joining': { property: 'QuorumMoved', scenarioId: 'joining-not-written' },
  'keep-until-handed-over': { property: 'Durable', scenarioId: 'dropped-early' },
  'newer-ring': { property: 'RingForward', scenarioId: 'older-ring' },
};

testRules(ring, randomRing, PROOFS);

test('the scenario for a rule has only that rule off', () => {
  for (const [rule, proof] of Object.entries(PROOFS))
    if ('scenarioId' in proof)
      expect(ring.scenarios.find(({ id }) => id === proof.scenarioId)!.scenario.off).toEqual([rule]);
});
