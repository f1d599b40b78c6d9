/**
 * The numbered steps with which the manual's storage pages open. An end-to-end test follows them, and so does the tool
 * that takes their pictures.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { root } from '#setup/dependencies.mjs';

/** Each of these pages has a picture of the same name. */
export const PAGES_WITH_WALKS = [
  'replication',
  'multi-primary',
  'recovery',
  'sharding',
  'load-balancing',
  'file-store',
];

export type Instruction =
  | { readonly kind: 'click'; readonly node: string }
  | { readonly kind: 'press'; readonly label: string }
  | { readonly kind: 'stepUntil'; readonly text: string };

export interface Walk {
  /** The scenario's address, including its `#`. */
  readonly address: string;
  readonly instructions: readonly Instruction[];
}

const MAX_PRESSES = 25;

/** Matches "Click n1", a button's label in italics, or the quotation up to which the reader presses Next round. */
const INSTRUCTION = /\b[Cc]lick (?<node>[a-z]+\d+)|\*(?!Next round)(?<label>[A-Z].*?)\*|"(?<text>.+?)"/g;

export function readWalk(name: string): Walk {
  const [, section = ''] = readFileSync(join(root, 'docs', `${name}.md`), 'utf8').split(/^## /m);
  const steps = section.match(/^\d\. .*/gm)?.join('\n') ?? '';
  const address = /4173\/(#.*?)\)/.exec(steps)?.[1];
  if (address === undefined) throw new Error(`the first section of docs/${name}.md has no step that opens a scenario`);
  const instructions = Array.from(steps.matchAll(INSTRUCTION), ({ groups }): Instruction => {
    const { node, label, text } = groups!;
    if (node !== undefined) return { kind: 'click', node };
    return label === undefined ? { kind: 'stepUntil', text: text! } : { kind: 'press', label };
  });
  return { address, instructions };
}

/** Throws if a node or a button is missing, or if the narration never has a quoted text. */
export async function followInstructions(page: Page, instructions: readonly Instruction[]): Promise<void> {
  for (const [index, instruction] of instructions.entries()) {
    if (instruction.kind === 'stepUntil') await stepUntil(page, instruction.text);
    else if (instruction.kind === 'click')
      await page.getByRole('toolbar').locator(`[data-key="node ${instruction.node}"]`).click();
    else {
      const isOnCard = instructions[index - 1]?.kind === 'click';
      const within = isOnCard ? page.getByRole('region', { name: 'Selected' }) : page.getByRole('main');
      await within
        .getByRole('button')
        .filter({ hasText: new RegExp(`^${instruction.label}`) })
        .first()
        .click();
    }
    await waitUntilAtRest(page);
  }
}

async function stepUntil(page: Page, text: string): Promise<void> {
  const [narration, next] = [page.locator('[data-part=round]'), page.locator('[data-next]')];
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    if (await narration.filter({ hasText: text }).isVisible()) return;
    if (!(await next.isEnabled())) break;
    await next.click();
    await waitUntilAtRest(page);
  }
  await narration.filter({ hasText: text }).waitFor();
}

async function waitUntilAtRest(page: Page): Promise<void> {
  await page.evaluate(() => window.lab.screen.queue(async () => undefined));
  await page.locator('html:not([data-loading], [data-status=playing])').waitFor();
}
