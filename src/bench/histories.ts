/** How fast histories are checked: published ones from `../shared/histories`, and simulated ones. */
import { existsSync, readFileSync } from 'node:fs';
import { runToEnd } from '#base/run-to-end.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import { readHistory } from '#checks/histories/read.ts';
import { check } from '#checks/linearizability/check.ts';
import type { Model } from '#checks/linearizability/model.ts';
import { modelNamed } from '#checks/linearizability/models/models.ts';
import { simulateHistory } from '#testing/histories/simulated-history.ts';
import { checkingTransactions } from '#checks/transactions/check.ts';
import { simulatedTransactions } from '#testing/histories/simulated-transactions.ts';
import { WORKLOADS, type Workload } from '#checks/transactions/workload.ts';
import { figure, median, timing, type Figure } from './figures.ts';

const DATA = '../shared/histories';

/** A published history and its known verdict. */
interface Published {
  readonly events: readonly HistoryEvent[];
  readonly model: Model;
  readonly verdict: string;
}

/** The figures for published histories are omitted when their files are absent. */
export function full(): readonly Figure[] {
  const etcd = publishedEtcd();
  const knossos = published('knossos/', null);
  return [
    ...publishedFigures(etcd, 'logs', 'etcd'),
    ...publishedFigures(knossos, 'histories', 'Knossos'),
    ...storeFigures(),
    ...WORKLOADS.map((workload) => transactionFigure(workload, 3)),
  ];
}

export function summary(): readonly Figure[] {
  return [...publishedFigures(publishedEtcd(), 'logs', 'etcd'), ...storeFigures(), transactionFigure(WORKLOADS[0], 1)];
}

function publishedFigures(histories: readonly Published[], unit: string, source: string): readonly Figure[] {
  if (histories.length === 0) return [];
  const name = `${histories.length} ${unit} of ${source}`;
  return [
    figure(`correct verdicts for ${name}`, right(histories), unit, histories.length, 'at least'),
    timing(
      `checking ${name}`,
      median(5, () => seconds(() => right(histories))),
      's',
    ),
  ];
}

function storeFigures(): readonly Figure[] {
  return [false, true].map((stale) => {
    const [events, model] = [busyStore(stale), modelNamed('key-value')!];
    return timing(
      `checking 1,700 key-value operations from 50 clients, ${stale ? 'invalid' : 'valid'}`,
      median(5, () => seconds(() => check(events, model))),
      's',
    );
  });
}

function transactionFigure(workload: Workload, rounds: number): Figure {
  const events = simulatedTransactions({
    workload,
    seed: 1,
    processes: 20,
    transactions: 100_000,
    lost: 50,
    stale: 50,
  });
  return timing(
    `checking 100,000 transactions, ${workload}`,
    median(rounds, () => seconds(() => runToEnd(checkingTransactions(events, workload, 'strict-serializable')))),
    's',
  );
}

function publishedEtcd(): readonly Published[] {
  return published('porcupine/etcd-jepsen/', 'cas-register-strict');
}

function published(folder: string, name: string | null): readonly Published[] {
  if (!existsSync(`${DATA}/verdicts.tsv`)) return [];
  return readFileSync(`${DATA}/verdicts.tsv`, 'utf8')
    .split('\n')
    .flatMap((line) => {
      const [file = '', , , model = '', , verdict = ''] = line.split('\t');
      // The model's name is the first word, as in `cas-register (knossos)` or `multi-register txn`.
      const found = modelNamed(name ?? model.split(' ')[0]!);
      if (!file.startsWith(folder) || found === undefined || !existsSync(`${DATA}/${file}`)) return [];
      return [{ events: readHistory(readFileSync(`${DATA}/${file}`, 'utf8')).events, model: found, verdict }];
    });
}

function right(histories: readonly Published[]): number {
  return histories.filter(({ events, model, verdict }) => String(check(events, model).verdict) === verdict).length;
}

/** Half of the operations are reads, and most others are appends. If `stale`, one read in 150 misses the end of the value. */
function busyStore(stale: boolean): readonly HistoryEvent[] {
  const texts = new Map<unknown, string>();
  let reads = 0;
  return simulateHistory({
    seed: 1,
    processes: 50,
    operations: 1_700,
    lost: 0,
    request: (rng, operation, process) => ({
      key: String(rng.below(10)),
      ...(rng.once(2)
        ? { f: 'get', asked: null }
        : { f: rng.once(9) ? 'put' : 'append', asked: `x ${process} ${operation} y` }),
    }),
    object: ({ f, asked, key }) => {
      const was = texts.get(key) ?? '';
      if (f === 'get') return stale && (reads += 1) % 150 === 0 ? was.slice(0, -3) : was;
      texts.set(key, (f === 'append' ? was : '') + String(asked));
      return null;
    },
  });
}

function seconds(work: () => unknown): number {
  const start = performance.now();
  work();
  return (performance.now() - start) / 1000;
}
