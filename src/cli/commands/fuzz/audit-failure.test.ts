/** @module-tag slow */
import { expect, test } from 'vitest';
import { AUDIT } from '#checks/audit-requests.ts';
import { plugins } from '#protocols/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import { withAuditPlan } from '#testing/checkers/audits.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import type { FuzzDocument } from './fuzz-document.ts';

test('a failed audit is explained by its own violation, and not by one that its drill causes on purpose', async () => {
  // Only the drill writes this value.
  const planted = withAuditPlan(twoPhase, {
    correctResult: (_, result) => (JSON.stringify(result).includes('freed') ? 'other' : result),
  });
  const source = { ...plugins.find(({ name }) => name === 'two-phase')!, load: async () => planted };
  const { out } = await commandLine('fuzz two-phase --seeds 30 --workers 1 --no-shrink --json', { plugins: [source] });
  const { law, error, link } = (JSON.parse(out) as FuzzDocument).violation!;
  const replayed = await commandLine(['replay', link, '--json'], { plugins });
  expect(JSON.parse(replayed.out).properties.HeuristicDamage).toBe('violated');
  expect([law, error]).toEqual([AUDIT, expect.stringMatching(`^${AUDIT}: `)]);
});
