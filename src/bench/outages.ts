/** The processor time of the table of single failures, and the cost of a run's summary next to its replay. */
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { findPeriods } from '#checks/summary/periods.ts';
import { DEFAULT_SEEDS, surveyFailures } from '#checks/survival/survey.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import raft from '#protocols/raft/index.ts';
import zab from '#protocols/zab/index.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';
import { figure, median, type Result } from './figures.ts';

const LIKE_ETCD = { electionTimeout: 1000, heartbeat: 100, followers: 'forward' };
const FIVE_SITES = {
  servers: { A: ['a1', 'a2'], B: ['b1', 'b2'], C: ['c2', 'c3'], D: ['d1', 'd2'], E: ['e1'] },
  roundTrips: 40,
};
const EVENTS = 50_000;

function processorSeconds(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

function tableSeconds(plugin: ProtocolPlugin, layout: ScenarioParts, rounds: number): number {
  const { scenario } = assemble(plugin, { ...layout, settings: plugin === raft ? LIKE_ETCD : {} });
  return median(rounds, () => processorSeconds(() => runToEnd(surveyFailures(plugin, scenario, DEFAULT_SEEDS))));
}

function summaryShare(plugin: ProtocolPlugin): number {
  const faults = Array.from({ length: 40 }, (_, at) => [
    `${8 * at + 2}s crash leader`,
    `${8 * at + 6}s restart crashed`,
  ]);
  const { scenario } = assemble(plugin, { ...THREE_REGIONS, plan: ['1s request c1 traffic 50ms', ...faults.flat()] });
  const replay = () => [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, Infinity), EVENTS)];
  const moments = replay();
  const summarising = median(5, () => processorSeconds(() => findPeriods(plugin, scenario, moments)));
  return summarising / median(5, () => processorSeconds(replay));
}

export function full(): readonly Result[] {
  return [raft, zab].flatMap((plugin) => {
    const { name } = plugin.protocol;
    return [
      figure(`${name}: any single failure, 2+2+1`, tableSeconds(plugin, THREE_REGIONS, 5), 's', 1, 'at most'),
      figure(
        `${name}: any single failure, nine servers in five sites`,
        tableSeconds(plugin, FIVE_SITES, 3),
        's',
        3,
        'at most',
      ),
      figure(`${name}: summary of 50,000 events`, summaryShare(plugin), 'of the replay', 0.5, 'at most'),
    ];
  });
}

export function summary(): readonly Result[] {
  return [figure('raft: any single failure, 2+2+1', tableSeconds(raft, THREE_REGIONS, 3), 's', 1, 'at most')];
}
