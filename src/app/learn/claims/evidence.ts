/** Builds what a myth card opens: a run up to the relevant event, or a plan for the placement tool. */
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { firstEvent } from '#app/run/first-event.ts';
import { EXAMPLES } from '#app/tool-pages/placement/examples.ts';
import { assert } from '#base/assert.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { member } from '#placement/placement.ts';
import type { PlacementEvidence, RunEvidence } from './claim.ts';
import { scenarioOf } from './scenario.ts';

/** The maximum length of a myth's run, in virtual ms. */
const LATEST_MS = 8_000;

/** Plays the run up to the relevant event, yielding after each event. */
export function* playEvidence(plugin: ProtocolPlugin, evidence: RunEvidence): Generator<undefined, Branch> {
  const branch = firstBranch(plugin, scenarioOf(plugin, evidence));
  for (let seq = 1; ; seq += 1) {
    assert(playOn(branch, LATEST_MS, seq).moments.length > seq, `the run does not reach '${evidence.at}'`);
    if (firstEvent(branch, evidence.at, seq - 1, seq) !== null) return branch;
    yield;
  }
}

export function planOf({ example, joins }: PlacementEvidence): Plan {
  const { plan } = EXAMPLES.find(({ id }) => id === example)!;
  return joins === undefined ? plan : { ...plan, changes: [{ type: 'add', member: member(joins) }] };
}
