/** Without each rule, a property is violated. */
import { testRules, type Proofs } from '#testing/checkers/rule-proofs.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { ThreePhaseRule } from '#protocols/three-phase/node/rules.ts';
import threePhase from '#protocols/three-phase/index.ts';
import type { ThreePhaseProperty } from './properties.ts';
import type { ScenarioId } from '#protocols/three-phase/scenarios/scenarios.ts';
import type { Variant } from '#protocols/three-phase/node/settings.ts';
import { randomThreePhase } from './random-tests.ts';

function only(...variants: readonly Variant[]): RandomTests {
  return (seed, off) => randomThreePhase(seed, off, variants);
}

const PROOFS: Proofs<ThreePhaseRule, ThreePhaseProperty, ScenarioId> = {
  // The only fault is a crash between two messages.
  'terminate-by-protocol': [{ property: 'AC1', scenarioId: 'naive-torn-cured' }],
  unanimous: [
    { property: 'AC2', seeds: 6, generate: only('termination') },
    { property: 'AC1', seeds: 6, generate: only('termination') },
  ],
  'wait-for-acks': [
    { property: 'NB1', scenarioId: 'skipped-acks' },
    { property: 'Quorum', seeds: 3, generate: only('quorum', 'e3pc') },
  ],
  'ack-timeout': [{ property: 'NB', scenarioId: 'participant-crash-waits' }],
  'tr4-precommits-first': [{ property: 'AC1', scenarioId: 'tr4-shortcut' }],
  'obey-newest-coordinator': [
    { property: 'AC1', scenarioId: 'old-coordinator-obeyed' },
    { property: 'Rank', seeds: 25, generate: only('quorum', 'e3pc') },
  ],
  'decide-once': [{ property: 'AC4', scenarioId: 'late-yes-counted' }],
  'recovery-never-decides-alone': [
    { property: 'AC1', scenarioId: 'recovered-decides' },
    { property: 'AC1', seeds: 8, generate: only('termination') },
  ],
  'recovered-stay-out': [{ property: 'AC1', scenarioId: 'recovered-joins' }],
  'last-to-fail-decides': [
    { property: 'AC1', scenarioId: 'total-failure-impatient' },
    { property: 'AC1', seeds: 12, generate: only('termination') },
  ],
  'yes-durable': [{ property: 'WAL', seeds: 2, generate: only('termination') }],
  'precommit-durable': [{ property: 'AC1', scenarioId: 'pre-commit-lost' }],
  'retake-locks': [{ property: 'InDoubtLocks', seeds: 6, generate: only('termination') }],
  'quorum-needed': [
    { property: 'AC1', scenarioId: 'split-quorum-uncounted' },
    { property: 'AC1', scenarioId: 'split-e3pc' },
  ],
  'last-attempt-decides': [{ property: 'AC1', scenarioId: 'merge-e3pc-broken' }],
  'elected-durable': [
    { property: 'WAL', seeds: 3, generate: only('e3pc') },
    { property: 'Rank', seeds: 40, generate: only('e3pc') },
  ],
};

testRules(threePhase, randomThreePhase, PROOFS);
