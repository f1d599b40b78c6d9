/** Checks what the README claims against the program. */
import { expect, test } from 'vitest';
import { LIMITS } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line.ts';
import { written } from './written.ts';

const readme = written.find(({ path }) => path === 'README.md')!.text;

test('the terminal session shows what the command prints, with … for omitted text', { tags: 'slow' }, async () => {
  const [, command, shown] = /```console\n\$ npm run --silent lab -- (.*)\n([^]*?)```/.exec(readme)!;
  const pattern = shown!
    .split('…')
    .map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .join('.*');
  const { code, out } = await commandLine(command!, { plugins });
  expect(code).toBe(1);
  expect(out).toMatch(new RegExp(`^${pattern}$`));
});

test('the stated limits are the real ones', () => {
  const { servers, clients, moments } = LIMITS;
  expect(readme).toContain(
    `up to ${servers} servers and ${clients} clients, and a run has up to ${moments.toLocaleString('en')} events`,
  );
});
