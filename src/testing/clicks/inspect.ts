/** Makes a click, runs to the end, heals, runs to the end again, and checks every screen on the way. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, presetNamed } from '#model/scenario-preset.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import paxos from '#protocols/paxos/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import sharded from '#protocols/sharded/index.ts';
import threePhase from '#protocols/three-phase/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import type { Click } from './cases.ts';
import { CHECKS, type CheckName } from './checks.ts';
import { evidenceOf } from './evidence.ts';
import { multiPaxosOracle } from './oracles/multi-paxos.ts';
import type { Oracle } from './oracles/oracle.ts';
import { paxosOracle } from './oracles/paxos.ts';
import { raftOracle } from './oracles/raft.ts';
import { ringOracle } from './oracles/ring.ts';
import { multiPrimaryOracle, primaryBackupOracle, shardedOracle } from './oracles/stores.ts';
import { threePhaseOracle } from './oracles/three-phase.ts';
import { twoPhaseOracle } from './oracles/two-phase.ts';
import { zabOracle } from './oracles/zab.ts';
import { screenAt } from './screen.ts';
import { act, heal, openStory, type Leg } from './visit.ts';

const SUBJECTS: { readonly [protocol: string]: readonly [ProtocolPlugin, Oracle] } = {
  raft: [raft, raftOracle],
  paxos: [paxos, paxosOracle],
  zab: [zab, zabOracle],
  'two-phase': [twoPhase, twoPhaseOracle],
  ring: [ring, ringOracle],
  'multi-paxos': [multiPaxos, multiPaxosOracle],
  'three-phase': [threePhase, threePhaseOracle],
  'primary-backup': [primaryBackup, primaryBackupOracle],
  'multi-primary': [multiPrimary, multiPrimaryOracle],
  sharded: [sharded, shardedOracle],
};

export const STORIES = Object.entries(SUBJECTS).flatMap(([protocol, [{ scenarios }]]) =>
  scenarios.filter(({ isStory }) => isStory).map(({ id }) => [protocol, id] as const),
);

/** The first scenario of each subject that has no stories. */
export const FIRST_SCENARIOS = Object.entries(SUBJECTS)
  .filter(([protocol]) => !STORIES.some(([other]) => other === protocol))
  .map(([protocol, [plugin]]) => [protocol, openingScenario(plugin).id] as const);

export function playStory(protocol: string, id: string, settings: Scenario['config'] = {}): Promise<Leg> {
  const [plugin, { quietMs }] = SUBJECTS[protocol]!;
  const preset = presetNamed(plugin, id)!;
  const scenario = { ...preset.scenario, config: { ...preset.scenario.config, ...settings } };
  const changed = { ...plugin, scenarios: [{ ...preset, scenario }] };
  return openStory(Object.keys(settings).length === 0 ? plugin : changed, id, quietMs);
}

export interface Mistake {
  readonly check: CheckName;
  readonly text: string;
  /** The user's choices as lines of a plan, and the screen. */
  readonly where: string;
}

/** Returns the first mistake that each check finds. `show` lets a test plant one. */
export function inspect({ leg: before, stop, choices }: Click, show = screenAt): readonly Mistake[] {
  const [, oracle] = SUBJECTS[before.branch.scenario.protocol]!;
  const broken = act(before, stop, choices);
  const mistakes = new Map<CheckName, Mistake>();
  const healed = heal(broken);
  for (const evidence of [...evidenceOf(broken, healed), ...(healed === null ? [] : evidenceOf(healed))]) {
    const { leg, world } = evidence;
    const screen = show(leg, world.seq);
    for (const check of Object.keys(CHECKS) as CheckName[])
      for (const [what, shown, expected] of CHECKS[check](screen, evidence, oracle)) {
        if (shown === expected || JSON.stringify(shown) === JSON.stringify(expected) || mistakes.has(check)) continue;
        const plan = leg.branch.script.map(([, at, choice]) => `${at}ms ${print(choice)}`).join(' / ');
        const text = `${what}: ${JSON.stringify(shown)} on screen, but ${JSON.stringify(expected)} in the run`;
        mistakes.set(check, { check, text, where: `${plan}; at ${world.now} ms, event ${world.seq}` });
      }
  }
  return [...mistakes.values()];
}
