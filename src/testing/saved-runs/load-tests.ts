/** Describes the load test in a link as text, for its digest. */
import { decodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { specsOf } from '#app/tool-pages/load/load-test.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import { eventText } from './digest.ts';

/** For the main run and each variant: a heading, and then every event. Rejects if the page would refuse the link. */
export async function loadTestTexts(link: string): Promise<readonly string[]> {
  const test = await decodeLoadTest(plugins, link.slice(link.indexOf('?') + 1));
  if (!('plugin' in test)) throw new Error(`${link} cannot be opened: ${test.en}`);
  const specs = specsOf(test);
  if ('field' in specs) throw new Error(`${link} cannot be measured: ${specs.text.en}`);
  return specs.flatMap(({ scenario, duration, warmUp }, index) => [
    `${test.experiment} ${test.variants[index - 1]?.name ?? 'main'} for ${duration}ms, warm-up ${warmUp}ms`,
    ...Array.from(play(test.plugin.protocol, scenario, clockSchedulerUntil(scenario, duration), Infinity), (moment) =>
      eventText(moment),
    ),
  ]);
}
