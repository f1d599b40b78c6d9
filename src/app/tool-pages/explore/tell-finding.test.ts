import { expect, test } from 'vitest';
import { decodeLink } from '#app/share/codec.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler, scriptScheduler } from '#kernel/schedule.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { tellFinding } from './tell-finding.ts';

async function openRun(fragment: string) {
  const { plugin, shared } = await decodeLink(plugins, fragment);
  return { plugin: plugin!, trace: shared!.trace };
}

const byName = new Map(VIOLATIONS.map((one) => [`${one.protocol} without ${one.rule}`, one]));

sweep(sample('told findings', [...byName.keys()], { oneIn: 30 }))('%s is told up to its violation', async (name) => {
  const { fragment, property } = byName.get(name)!;
  const { plugin, trace } = await openRun(fragment);
  const { scenario, script, length } = trace;
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  const run = new Run(plugin, { scenario, until: Infinity }, scheduler, new Set(), {
    properties: [property],
    most: length,
  });
  const { rows, harm } = await tellFinding(plugin, trace, run.advance(Infinity)!.violation, 'en');
  expect(rows.at(-1)).toMatchObject({ kind: 'violation', to: length, verdict: expect.stringMatching(/\w/) });
  expect(rows.filter(({ to }) => to >= length)).toHaveLength(1);
  expect(harm!.text.endsWith(harm!.cause ?? '.')).toBe(true);
});

test('a failed audit leads with its own sentence, and not with what the replay concludes', async () => {
  const { plugin, trace } = await openRun(VIOLATIONS[0]!.fragment);
  const audit = { property: AUDIT, params: { check: 'agrees', server: 'n2', other: 'n1' } };
  const { rows, harm } = await tellFinding(plugin, trace, audit, 'en');
  expect(harm).toEqual({ text: 'After the cluster had had time to recover, n1 and n2 still had different data.' });
  expect(rows.at(-1)!.verdict).toBe(harm!.text);
});
