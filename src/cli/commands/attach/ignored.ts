/** The flags of `attach` and `test` that apply only to some workloads or faults, and scripted faults that never occur. */
import type { Context } from '#cli/command.ts';
import type { IgnoreRule } from '#cli/ignored-flags.ts';
import { cli } from '#cli/strings/strings.ts';
import { isProgram } from '#protocols/attached/node/names.ts';
import { printFault, type Fault } from './faults/fault.ts';
import { outageKinds } from './faults/random.ts';
import type { Flags } from './flags.ts';
import type { Setup } from './setup.ts';
import type { TestFlags } from './test-flags.ts';

const TRANSACTIONS = ['txn-list-append', 'txn-rw-register'];
const BETWEEN_PROGRAMS = ['partition', 'drop', 'duplicate'];

type Rule = IgnoreRule<Flags & TestFlags>;

export function ignoredBySetup({ scenario, nemeses }: Pick<Setup, 'scenario' | 'nemeses'>): readonly Rule[] {
  const { choose } = cli.ignored;
  const programs = scenario.servers.filter(isProgram);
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
      ['nemesis', 'nemesis-interval'],
      programs.length === 1 && nemeses.length > 0 && nemeses.every((kind) => BETWEEN_PROGRAMS.includes(kind)),
      cli.ignored.oneProgram,
    ],
    [['nemesis-interval'], outageKinds(nemeses, programs).length === 0, choose('--nemesis partition', 'pause', 'kill')],
  ];
}

export function warnOfUnusedFaults(context: Context, unused: readonly Fault[]): void {
  for (const fault of unused) context.warn(cli.ignored.faultNotInjected(printFault(fault)));
}
