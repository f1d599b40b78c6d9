/** Golden files about variations of the built-in scenarios. */
import { fileURLToPath } from 'node:url';
import type { Branch } from '#app/run/branch.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import { golden, rewrite } from '#testing/vitest/datadriven.ts';
import { playedBranch } from './played-branch.ts';
import { presetOf } from './scenario-run.ts';

/** Plays `SCENARIO until 700ms`. Each further part after ` / ` is a line to add to its plan, or `off RULE`. */
export function playVariation(plugin: ProtocolPlugin, text: string): Branch {
  const [head, ...changes] = text.split(' / ');
  const [id, until] = head!.split(' until ') as [string, string?];
  const { plan, off } = presetOf(plugin, id).scenario;
  const lines = changes.filter((change) => !change.startsWith('off '));
  return playedBranch(plugin, id, {
    plan: [...plan, ...parsePlan(lines.join('\n'))].toSorted(([a], [b]) => a - b),
    off: [...off, ...changes.flatMap((change) => /^off (.+)/.exec(change)?.[1] ?? [])],
    ...(until !== undefined && { until: Number.parseInt(until) }),
  });
}

/** Like `golden`, for commands that are answered asynchronously, one after the other. */
export async function goldenAsync(url: URL, answer: (command: string) => Promise<string>): Promise<void> {
  const commands: string[] = [];
  rewrite(fileURLToPath(url), (command) => {
    commands.push(command);
    return '';
  });
  const outputs: string[] = [];
  for (const command of commands) outputs.push(await answer(command));
  await golden(url, () => outputs.shift()!);
}
