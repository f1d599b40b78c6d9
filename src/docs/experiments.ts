/** Runs the suites of experiments, and generates the pages that compare lock services and replicated systems. */
import type { Suite } from '#app/tool-pages/experiments/suite.ts';
import { lockSuite } from '#app/tool-pages/lock-services/suite.ts';
import { replicationSuite } from '#app/tool-pages/replication/suite.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import { block, page, table } from './markdown.ts';

async function sectionsOf(suite: Suite, headings: readonly string[]) {
  const loaded = await Promise.all(
    suite.systems.map((system) => plugins.find(({ name }) => name === suite.protocolOf(system))!.load()),
  );
  return suite.experiments.map((id) => {
    const { title, text } = suite.describe(id, FIXED_LANGUAGE);
    const rows = suite.systems.map((system, i) => {
      const { result, remark } = runToEnd(suite.run(loaded[i]!, system, id)).describe(FIXED_LANGUAGE);
      return [suite.titleOf(system, loaded[i]!, FIXED_LANGUAGE), result, remark];
    });
    const plan = block(suite.planOf(id).replaceAll(/\n\s+/g, '\n'));
    return { title, text: [text, plan, table(headings, rows)].join('\n\n') };
  });
}

export async function lockServicesPage(): Promise<string> {
  const about =
    'Each result is measured in virtual time, so it is the same on every machine. A round trip takes 20 ms. *Expected* is what the service’s documentation or source code predicts for the lab’s timings. In the plans, `{server}` is the leader of the lock servers (n3 for Redlock), and `{links}` are the links between c1 and all lock servers. See [locks](../locks.md).';
  return page(
    'Lock services under the same faults',
    about,
    await sectionsOf(lockSuite, ['service', 'measured', 'expected']),
  );
}

export async function replicationPage(): Promise<string> {
  const about =
    'Each result comes from a simulated run with three servers and the default settings, so it is the same on every machine. A round trip takes 20 ms and an fsync 5 ms. In the plans, requests to servers are an operator’s commands, which MongoDB, multi-primary and Raft do not get. `{local}` asks Raft for a server’s own copy. To open these runs, use *Tools* → *Compare replication*.';
  return page(
    'Replication under the same faults',
    about,
    await sectionsOf(replicationSuite, ['system', 'result', 'reason']),
  );
}
