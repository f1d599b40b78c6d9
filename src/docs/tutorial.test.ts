/**
 * Follows the tutorial step by step with real processes, in each language that is installed.
 * @module-tag slow
 */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { items } from '#base/sequence.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import * as clients from '#cli/commands/attach/workloads/clients.ts';
import { lab } from '#cli/lab.ts';
import { root } from '#setup/dependencies.mjs';
import { sample } from '#testing/vitest/sample.ts';

const LANGUAGES = [
  { name: 'python', file: 'server.py', tool: ['python3', '--version'], program: ['python3', 'server.py'] },
  { name: 'js', file: 'server.mjs', tool: [process.execPath, '--version'], program: [process.execPath, 'server.mjs'] },
  { name: 'go', file: 'server.go', tool: ['go', 'version'], program: ['./server'] },
] as const;

const steps = readFileSync(join(root, 'docs/broadcast-tutorial.md'), 'utf8').split(/^## /m).slice(1);
const folder = mkdtempSync(join(tmpdir(), 'lab-tutorial-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the program's source after the first `count` steps. */
function source(language: string, count: number): string {
  const parts = steps.slice(0, count).map((step) => new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(step)![1]!);
  return language === 'python' ? `${parts.join('\n').replace(/^run\(\)\n/m, '')}\nrun()\n` : parts.join('\n');
}

const commandsOf = (step: string) =>
  [...step.matchAll(/^npx consensus-lab (.*) PROGRAM +# (passes|fails)$/gm)].map(([, line, result]) => ({
    words: line!.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", '')),
    passes: result === 'passes',
  }));

/**
 * No verdict may depend on how busy the machine is. The lab tolerates its own delays in proportion to `--timeout`, and a
 * value that is lost stays lost however long one waits.
 */
const PATIENCE = {
  pass: ['--timeout', '60s', '--settle', '60s'],
  fail: ['--timeout', '60s', '--time-limit', '6s', '--settle', '100ms', '--no-shrink'],
};

/** A request whose server has restarted since will get no response, so its client need not wait out the long timeout. */
function expireLostRequests(live: LiveRun): void {
  const { histories, moments } = live.branch;
  for (const { op, client, invoked, returned } of items(histories.at(-1)!.operations)) {
    if (returned !== null) continue;
    const { effects, world } = moments[invoked.seq]!;
    const { to } = effects.find((effect) => effect.type === 'send')!;
    if (live.world.nodes[to]!.boots > world.nodes[to]!.boots)
      live.act({ type: 'fire', node: client, timer: `timeout:${op}` });
  }
}

beforeAll(() => {
  const { finishWorkload } = clients;
  const spy = vi.spyOn(clients, 'finishWorkload').mockImplementation((live, ...rest) => {
    expireLostRequests(live);
    return finishWorkload(live, ...rest);
  });
  return () => spy.mockRestore();
});

test('each of the four steps has a command', () => {
  expect(steps.map((step) => commandsOf(step).length)).toEqual([1, 2, 2, 2]);
});

test.concurrent.for(LANGUAGES)(
  'the tutorial in $name',
  { timeout: 300_000 },
  async ({ name, file, tool, program }, context) => {
    context.skip(spawnSync(tool[0], [tool[1]]).status !== 0, `${tool[0]} is not installed`);
    const sampled = sample(`tutorial in ${name}`, steps.flatMap(commandsOf), {
      oneIn: 7,
      name: ({ words }) => words.join(' '),
      groups: ({ passes }) => [passes ? 'passes' : 'fails'],
    });
    const follow = async (step: string, index: number) => {
      const commands = commandsOf(step).filter(({ words }) => sampled.some((one) => one.words.join() === words.join()));
      if (commands.length === 0) return;
      const place = join(folder, `${name}-${index}`);
      mkdirSync(place);
      writeFileSync(join(place, file), source(name, index + 1));
      if (name === 'go') await promisify(execFile)('go', ['build', file], { cwd: place });
      for (const { words, passes } of commands) {
        let said = '';
        const write = (text: string) => void (said += text);
        const environment = { plugins: [], folder: place, write, log: write, read: () => '', save: () => undefined };
        const code = await lab([...words, ...PATIENCE[passes ? 'pass' : 'fail'], '--', ...program], environment);
        context.expect(code, `${words.join(' ')}\n${said}`).toBe(passes ? 0 : 1);
        if (!passes) context.expect(said).toMatch(/is missing/);
      }
    };
    await Promise.all(steps.map(follow));
  },
);
