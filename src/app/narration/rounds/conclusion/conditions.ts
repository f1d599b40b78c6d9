/** The conditions in which a run ends: the faults of the network that are still in force, and the lab's own limit. */
import { nameFault } from '#app/narration/network/fault-names.ts';
import { tellLimit } from '#app/narration/rounds/network/limit.ts';
import { tellTcp } from '#app/narration/rounds/network/tcp.ts';
import { isBuiltInScenario } from '#app/narration/rounds/outline.ts';
import { conclusionStrings } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import { choicesToEnd, healthyLatency, networkFaultsIn, type NetworkFault } from '#app/run/network-faults.ts';
import { joinSentences } from '#base/prose.ts';
import type { Choice } from '#model/choice.ts';
import { conditionsSetBy, entryOf, hasSameValue } from '#model/faults.ts';
import type { Conclusion, EndOfRun } from '#model/story/conclusion.ts';
import { isOverLimit, type World } from '#model/world.ts';

export interface Conditions {
  readonly facts: Conclusion['facts'];
  /** Whether the lab has dropped messages, or a request has not succeeded. */
  readonly isSevere: boolean;
  /** The choices that end the faults. */
  readonly repairs: readonly Choice[];
}

const MOST_NAMED = 3;

export function conditionsAt(voice: Voice, { world, moments, operations }: EndOfRun): Conditions {
  const { plugin, scenario, strings } = voice;
  const isBuiltIn = isBuiltInScenario(voice);
  const network = isBuiltIn ? scenario.network : { ...scenario.network, latency: healthyLatency(scenario) };
  const healthy = { plugin, scenario: { ...scenario, network } };
  // Held messages have a statement and an experiment of their own.
  const faults = networkFaultsIn(healthy, world)
    .filter(({ kind, isSlow }) => (kind === 'latency' || kind === 'slow' ? isSlow : kind !== 'hold'))
    .filter((fault) => !isBuiltIn || !scenario.plan.some(([, choice]) => stages(choice, fault)));
  const overflow = moments.find(({ losses }) => losses.some(isOverLimit));
  const fact = { rank: 'state', kind: 'open' } as const;
  const facts: Conditions['facts'] = [
    ...(overflow === undefined
      ? []
      : [{ ...fact, text: tellLimit(strings.network, overflow), isEssential: true as const }]),
    ...(faults.length === 0 ? [] : [{ ...fact, text: tellFaults(voice, world, faults) }]),
  ];
  return {
    facts,
    isSevere: overflow !== undefined || operations.some(({ returned }) => returned?.outcome !== 'ok'),
    repairs: faults.flatMap((fault) => choicesToEnd(healthy, fault)),
  };
}

/** Built-in scenarios slow down links and clocks to arrange their events, and Heal leaves those as they are. */
function stages(choice: Choice, fault: NetworkFault): boolean {
  return (
    entryOf(fault).heal === 'revert' &&
    conditionsSetBy(choice).some((one) => one.kind === fault.kind && hasSameValue(one, fault))
  );
}

function tellFaults(voice: Voice, world: World, faults: readonly NetworkFault[]): string {
  const { language } = voice;
  const named = faults.slice(0, MOST_NAMED);
  const remarks = named.flatMap(({ kind, value }) => {
    if (kind !== 'loss' && kind !== 'lossy' && kind !== 'duplication') return [];
    return tellTcp(voice, world, { type: kind === 'lossy' ? 'loss' : kind, probability: value! }) ?? [];
  });
  const names = named.map((fault) => nameFault(fault, language));
  return joinSentences([conclusionStrings[language].inForce(names, faults.length - named.length), ...new Set(remarks)]);
}
