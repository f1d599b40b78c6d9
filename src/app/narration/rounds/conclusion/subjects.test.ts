/**
 * The conclusion of each core subject, at moments that are chosen to reach each of its cases.
 * @module-tag slow
 */
import { test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import type { Branch } from '#app/run/branch.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { goldenAsync, playVariation } from '#testing/runs/golden-runs.ts';
import { loadConclusions } from './conclude.ts';

async function describeConclusion(branch: Branch): Promise<string> {
  const { plugin, scenario, moments } = branch;
  const conclusions = await loadConclusions(await loadVoice(plugin, scenario, 'en'));
  const { conclusion, suggestions } = conclusions.at(branch, moments.length - 1, { name: '', text: '' });
  const { text, facts, lines, details, stuck, writes, failed } = conclusion;
  const list = (label: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`${label}: ${items.join(', ')}`];
  const fates = writes.map(({ op, fate, servers }) => `${op} ${fate} [${servers.join(' ')}]`);
  const experiments = suggestions.map(
    ({ kind, node, at }) => `${kind} ${node}${at === undefined ? '' : ` at ${moments[at]!.world.now}ms`}`,
  );
  return [
    text,
    ...facts.slice(0, 2).map((fact) => `+ ${fact.text}`),
    ...lines.map((line) => `${line.kind}: ${line.text}`),
    ...list('why', details.slice(0, 1)),
    ...list('writes', fates),
    ...list('stuck', stuck),
    ...list('failed', failed),
    ...list('try', experiments.slice(0, 4)),
  ].join('\n');
}

test.each(Object.entries({ raft, paxos, zab, 'two-phase': twoPhase, ring }))(
  'the conclusions of %s are as recorded',
  (name, plugin) =>
    goldenAsync(new URL(`testdata/${name}.txt`, import.meta.url), (run) =>
      describeConclusion(playVariation(plugin, run)),
    ),
);
