/** The table of lock services under the same faults, from their runs. */
import { EXPERIMENT_IDS, EXPERIMENTS, LOCK_SERVICES } from '#app/lock-services/experiments.ts';
import { measure } from '#app/lock-services/measure.ts';
import { lockServiceStrings } from '#app/lock-services/strings/strings.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import { block, page, table } from './markdown.ts';

export async function lockServicesPage(): Promise<string> {
  const { experiments, finding } = lockServiceStrings[FIXED_LANGUAGE];
  const services = await Promise.all(LOCK_SERVICES.map((name) => plugins.find((one) => one.name === name)!.load()));
  const sections = EXPERIMENT_IDS.map((id) => {
    const { title, text, expected } = experiments[id];
    const rows = services.map((plugin, i) => [
      plugin.strings[FIXED_LANGUAGE].name,
      finding(runToEnd(measure(plugin, EXPERIMENTS[id])).finding),
      expected[LOCK_SERVICES[i]!],
    ]);
    const plan = block(EXPERIMENTS[id].plan.replaceAll(/\n\s+/g, '\n'));
    return { title, text: [text, plan, table(['service', 'measured', 'expected'], rows)].join('\n\n') };
  });
  const about =
    'Each result is read off a run in virtual time, so it is the same on every machine. A round trip takes 20 ms. *Expected* is what the service’s documentation or source code says, at the lab’s times. In the plans `{server}` is the leading lock server (n3 of Redlock) and `{links}` are the links of c1 with all lock servers. See [locks](../locks.md).';
  return page('Lock services under the same faults', about, sections);
}
