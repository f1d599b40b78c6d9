/** Compares a conclusion with what the servers have done by its event, and with what they do afterwards. */
import { repairsOf } from '#app/play/faults/faults.ts';
import type { ConcludedWrite, Conclusion } from '#model/story/conclusion.ts';
import type { World } from '#model/world.ts';
import type { Evidence } from './evidence.ts';
import type { Comparison, Oracle } from './oracles/oracle.ts';
import { act, type Leg } from './visit.ts';

/** The fields in which the five subjects keep what is committed, chosen or stored. */
interface Results {
  readonly commitIndex?: number;
  readonly lastCommitted?: number;
  readonly chosen?: unknown;
  readonly disk?: { readonly store?: unknown };
}

function resultsIn({ nodes }: World): readonly unknown[] {
  return Object.values(nodes).map(({ state }) => {
    const { commitIndex, lastCommitted, chosen, disk } = (state ?? {}) as Results;
    return [commitIndex, lastCommitted, chosen, disk?.store];
  });
}

/** A transfer adds to two keys, whereas a change of membership adds a server. */
const WRITE = /"(put|propose)"|"add","key"/;

const lastWorld = ({ branch }: Leg): World => branch.moments.at(-1)!.world;

export function* compareConclusion(conclusion: Conclusion, evidence: Evidence, oracle: Oracle): Iterable<Comparison> {
  const { event, text, lines, leader, writes } = conclusion;
  const { leg, requests, hasReplacedDisk } = evidence;
  const { world } = leg.branch.moments[event]!;
  const sent = requests.filter(({ command }) => WRITE.test(JSON.stringify(command)));
  yield* oracle.conclusion?.(conclusion, { ...evidence, world }) ?? [];
  yield ['the settled results', resultsIn(world), resultsIn(lastWorld(leg))];
  yield [
    'the writes',
    writes.map(({ client, told }) => [client, told]),
    sent.map(({ client, end }) => [client, end?.outcome ?? null]),
  ];
  const epochOf = (node: string): number =>
    world.nodes[node]!.status === 'up' ? (oracle.leads?.(world, node) ?? 0) : 0;
  yield [
    `the epoch of the leader in “${text}”`,
    leader === null ? 0 : epochOf(leader),
    Math.max(...leg.branch.scenario.servers.map(epochOf)),
  ];
  for (const write of writes) {
    const { command, fate } = write;
    yield [`${command} is mentioned`, lines.some((line) => line.text.includes(command.split(' ').at(-1)!)), true];
    if (fate === 'unknown')
      yield [`${command} has an unknown fate`, true, hasReplacedDisk || oracle.hasDiverged?.({ ...evidence, world })];
    else
      yield [
        `${command} (${fate}) has taken effect`,
        fate === 'committed' || fate === 'stored',
        oracle.hasTakenEffect(write, { ...evidence, world }),
      ];
  }
  const gone = writes.filter(({ fate }) => fate === 'lost' || fate === 'never-received');
  const repairs = repairsOf(world);
  const healed = gone.length === 0 || repairs.length === 0 ? leg : act(leg, event, repairs);
  const comesBack = (write: ConcludedWrite): boolean =>
    oracle.hasTakenEffect(write, { ...evidence, leg: healed, world: lastWorld(healed) });
  yield ['the lost writes that take effect after healing', [], gone.filter(comesBack)];
}
