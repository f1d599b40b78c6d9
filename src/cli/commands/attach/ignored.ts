/** The flags of `attach` and `test` that apply only to some workloads or faults. */
import type { IgnoreRule } from '#cli/ignored-flags.ts';
import { cli } from '#cli/strings/strings.ts';
import { outageKinds } from './faults/random.ts';
import type { Flags } from './flags.ts';
import type { Setup } from './setup.ts';
import type { TestFlags } from './test-flags.ts';

const TRANSACTIONS = ['txn-list-append', 'txn-rw-register'];

type Rule = IgnoreRule<Flags & TestFlags>;

export function ignoredBySetup({ scenario, nemeses }: Pick<Setup, 'scenario' | 'nemeses'>): readonly Rule[] {
  const { choose } = cli.ignored;
  const onlyFor = (names: Rule[0], workloads: readonly string[]): Rule => [
    names,
    !workloads.includes(String(scenario.config['workload'] ?? 'broadcast')),
    choose(...workloads.map((name) => `-w ${name}`)),
  ];
  return [
    onlyFor(['topology'], ['broadcast']),
    onlyFor(['consistency-model', 'consistency-models', 'max-txn-length'], TRANSACTIONS),
    onlyFor(['key-count', 'max-writes-per-key'], [...TRANSACTIONS, 'kafka']),
    onlyFor(['settle'], ['broadcast', 'g-set', 'g-counter', 'pn-counter', 'kafka']),
    [
      ['nemesis-interval'],
      outageKinds(nemeses, scenario.servers).length === 0,
      choose('--nemesis partition', 'pause', 'kill'),
    ],
  ];
}
