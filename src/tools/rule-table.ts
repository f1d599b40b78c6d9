/**
 * `npm run rules` writes the table of the Rules page: a stored run for every rule that can be switched off.
 * It searches and fuzzes with each rule off, varies the scenarios that switch the rule off, shrinks what it finds, and
 * keeps the shortest run, which may be the one already in the table. A run that students watch also keeps an ordinary
 * cluster (`ordinary-cluster.ts`), and the command names each rule for which it finds no such run.
 *
 * - `npm run rules -- raft paxos/back-off` handles only these protocols and rules.
 * - `npm run rules -- 'zab/truncate=#s=…'` does not search. It uses the run of this link if no other run is known.
 * - `npm run rules -- recheck raft`, after a protocol gains a rule, searches only where the stored run no longer fails
 *   or is not fit to be watched.
 */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import type { KnownViolation } from '#app/tool-pages/rule-lab/violation.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { startWorker, type BackgroundWorker } from '#hosts/background-worker.ts';
import { plugins } from '#protocols/index.ts';
import type { RuleTask } from './rule-worker.ts';
import { workerThread } from '#library/thread.ts';
import { violationsFile } from './violations-file.ts';

const FILE = new URL('../app/tool-pages/rule-lab/violations.json', import.meta.url);

const recheck = process.argv.includes('recheck');

/** All rules, in the order of the plugins and of each plugin's list. */
async function allRules(): Promise<readonly RuleTask[]> {
  const loaded = await Promise.all(plugins.map(({ load }) => load()));
  return loaded.flatMap(({ protocol: { name }, rules }) =>
    rules.map(({ id }) => ({
      protocol: name,
      rule: id,
      before: VIOLATIONS.find((one) => one.protocol === name && one.rule === id) ?? null,
      link: null,
      recheck,
    })),
  );
}

/** Each task is given to whichever thread is free. */
function done(
  tasks: readonly RuleTask[],
  finished: (task: RuleTask, found: KnownViolation | null) => void,
): Promise<void> {
  const waiting = [...tasks];
  const work = () =>
    new Promise<void>((resolve, reject) => {
      let task: RuleTask | undefined;
      const next = (worker: BackgroundWorker<RuleTask>): void => {
        task = waiting.shift();
        if (task !== undefined) return worker.post(task);
        worker.stop();
        resolve();
      };
      const worker = startWorker<RuleTask, KnownViolation | null>(() => workerThread('tools/rule-worker.ts'), {
        receive: (found) => {
          finished(task!, found);
          next(worker);
        },
        failed: (why) => reject(new Error(`${task?.protocol}/${task?.rule}: ${why}`)),
      });
      next(worker);
    });
  return Promise.all(Array.from({ length: Math.min(tasks.length, availableParallelism()) }, work)).then(() => {});
}

const wanted = process.argv.slice(2).filter((word) => word !== 'recheck');
const rules = await allRules();
const rows = new Map(rules.map(({ protocol, rule, before }) => [`${protocol}/${rule}`, before]));
const tasks = rules.flatMap((task): RuleTask[] => {
  const [protocol, name] = [task.protocol, `${task.protocol}/${task.rule}`];
  const links = wanted
    .filter((word) => word.startsWith(`${name}=`))
    .map((word) => ({ ...task, link: word.slice(name.length + 1) }));
  return wanted.length === 0 || wanted.includes(protocol) || wanted.includes(name) ? [task, ...links] : links;
});
await done(tasks, ({ protocol, rule }, found) => {
  rows.set(`${protocol}/${rule}`, found);
  console.log(
    `${protocol}/${rule}: ${found === null ? 'not found' : `${found.property}, ${found.events} events, ${found.choices} choices (${found.found}, seed ${found.seed}, ${found.seconds} s)`}`,
  );
  writeFileSync(FILE, violationsFile([...rows.values()].filter((one) => one !== null)));
});
