/** Varies a scenario's seed, names, values and times, so that answers cannot be memorised. */
import { Rng } from '#base/rng.ts';
import type { Choice } from '#model/choice.ts';
import type { Scenario } from '#model/trace.ts';

/** In other protocols, a server's name determines its keys, its role or its rank in elections. */
const INTERCHANGEABLE_SERVERS = ['raft', 'paxos', 'multi-paxos'];
const PROPOSALS = ['tea', 'cake', 'soup', 'rice', 'milk', 'bread'];
/** In virtual ms. It is well below any timeout, so that timers do not fire before the shifted plan. */
const LONGEST_SHIFT = 15;

const rotated = (list: readonly string[], item: string, by: number): string =>
  list.includes(item) ? list[(list.indexOf(item) + by) % list.length]! : item;

export function variantOf(scenario: Scenario, seed: number): Scenario {
  const { protocol, servers, plan, disks, config } = scenario;
  const rng = new Rng(seed);
  const turn = INTERCHANGEABLE_SERVERS.includes(protocol) ? rng.below(servers.length) : 0;
  const [offset, shift] = [1 + rng.below(5), 1 + rng.below(LONGEST_SHIFT)];
  const renamed = <T>(data: T): T =>
    JSON.parse(JSON.stringify(data).replaceAll(/\bn\d+\b/g, (name) => rotated(servers, name, turn))) as T;
  return {
    ...scenario,
    seed,
    disks: renamed(disks),
    config: renamed(config),
    plan: plan.map(([at, choice]) => [at === 0 ? 0 : at + shift, withOtherValue(renamed(choice), offset)]),
  };
}

function withOtherValue(choice: Choice, offset: number): Choice {
  if (choice.type !== 'request') return choice;
  const command = choice.command
    // Without its condition, a transaction that aborted may commit.
    .replace(/; check [^;]+/, (condition) => (offset % 2 === 0 ? '' : condition))
    .replace(/(?<=^put \S+ )\d{1,6}$/, (value) => String(Number(value) + offset))
    .replace(/(?<=^upload .* insert )100$/, String(400 * offset - 300))
    .replace(/(?<=^propose )\S+$/, (value) => rotated(PROPOSALS, value, offset));
  return { ...choice, command };
}
