/**
 * Data-driven tests, modelled on cockroachdb/datadriven as used in etcd-io/raft. A file has commands, then `----`, then
 * their output. `npx vitest -u` rewrites the output; review the diff before committing it.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { TextError } from '#model/sentence.ts';
import { expect } from 'vitest';

/** Returns the output of one command, which may be empty. A TextError becomes the output `error: …`. */
export type Answer = (command: string) => string;

/** Checks the output recorded in the file at `url`. For a new file with only commands, `vitest -u` fills it in. */
export async function golden(url: URL, answer: Answer): Promise<void> {
  const path = fileURLToPath(url);
  await expect(rewrite(path, answer)).toMatchFileSnapshot(path);
}

/**
 * Returns the file's text with all output regenerated. Blocks are separated by empty lines, and `#` starts a comment.
 */
export function rewrite(path: string, answer: Answer): string {
  const blocks = readFileSync(path, 'utf8')
    .trimEnd()
    .split(/\n\n+(?=\S)/);
  return `${blocks.map((block) => rewriteBlock(block, answer)).join('\n\n')}\n`;
}

function rewriteBlock(block: string, answer: Answer): string {
  const [input = ''] = block.split(/\n----(?:\n|$)/);
  const commands = input.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'));
  if (commands.length === 0) return input;
  const answers = commands.map((command) => attempt(command, answer)).filter((text) => text !== '');
  // An empty line would start a new block when the file is read again.
  return [input.trimEnd(), '----', ...answers].join('\n').replace(/\n\n+/g, '\n');
}

function attempt(command: string, answer: Answer): string {
  try {
    return answer(command).trimEnd();
  } catch (error) {
    if (error instanceof TextError) return `error: ${error.message}`;
    throw error;
  }
}
