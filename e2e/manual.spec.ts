// Follows the numbered steps of docs/guide.md. The links, labels and quotations come from the steps themselves.
import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

interface Step {
  readonly address: string;
  /** The words in italics. */
  readonly labels: readonly string[];
  readonly quotation: string;
  /** What the reader types. */
  readonly inputs: readonly string[];
}

const guide = readFileSync('docs/guide.md', 'utf8');

function readSteps(heading: string, count = 5): readonly [Step, Step, Step, Step, Step] {
  const section = guide.split(/^## /m).find((text) => text.startsWith(heading))!;
  const steps = section.match(/^\d\. .*/gm)!.map((line): Step => ({
    address: /4173\/(#.*?)\)/.exec(line)?.[1] ?? '#no-link',
    labels: [...line.matchAll(/\*(.+?)\*/g)].map(([, label]) => label!),
    quotation: /"(.+)"/.exec(line)?.[1] ?? 'The step quotes nothing.',
    inputs: [...line.matchAll(/`(.+?)`/g)].map(([, input]) => input!),
  }));
  expect(steps).toHaveLength(count);
  return steps as [Step, Step, Step, Step, Step];
}

const press = (within: Locator, label: string | undefined): Promise<void> =>
  within.getByRole('button', { name: new RegExp(`^${label}`) }).click();

async function stepUntil(lab: Lab, text: string): Promise<void> {
  const told = lab.page.locator('[data-part=round]').filter({ hasText: text });
  for (let presses = 0; presses < 25 && !(await told.isVisible()) && (await lab.canGoOn()); presses++) await lab.goOn();
  await expect(lab.narration).toContainText(text);
}

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 650 } });

test('a reader of the guide crashes the leader, partitions it, and edits a step', async ({ lab }) => {
  skipUnlessSampled();
  await test.step('Your first run', async ({ titlePath }) => {
    const [open, elect, write, crash, conclude] = readSteps(titlePath.at(-1)!);
    await lab.open(open.address);
    await lab.settles();
    await expect(lab.next).toContainText(elect.labels[0]!);
    for (let presses = 0; presses < 3; presses++) await lab.goOn();
    await expect(lab.leader).toHaveAccessibleName('n3, leader, term 1');
    await stepUntil(lab, write.quotation);
    await lab.node('n3').click();
    await press(lab.selected, crash.labels[0]);
    await stepUntil(lab, conclude.quotation);
    await expect(lab.entry(/^n1, .*x = 1/)).toBeVisible();
  });

  await test.step('Partition the network', async ({ titlePath }) => {
    const [undo, , write, conclude, heal] = readSteps(titlePath.at(-1)!);
    await press(lab.controls, undo.labels[0]);
    await expect(lab.leader).toHaveAccessibleName('n3, leader, term 1');
    await lab.lasso('n3');
    await expect(lab.cluster).toContainText('no majority');
    await lab.node('n3').click();
    await press(lab.selected, write.labels[0]);
    await stepUntil(lab, conclude.quotation);
    await expect(lab.leader).toHaveCount(2);
    await expect(lab.entry(/x = 2/)).toHaveCount(1);
    await press(lab.controls, heal.labels[0]);
    await expect(lab.next).toBeEnabled();
    await lab.goOn();
    await expect(lab.node('n3')).toHaveAccessibleName(/follower/);
    await expect(lab.entry(/: x = 2/)).toHaveCount(0);
    await expect(lab.entry(/^n3, .*was x = 2$/)).toBeVisible();
  });

  await test.step('Edit the steps', async ({ titlePath }) => {
    const [open, edit, save] = readSteps(titlePath.at(-1)!, 3);
    const drawer = lab.page.getByRole('tabpanel', { name: 'Steps' });
    await lab.page.getByRole('button', { name: open.labels[0]! }).click();
    await press(drawer, 'Edit .*x = 2');
    for (const [index, name] of edit.labels.entries())
      await drawer.getByRole('textbox', { name, exact: true }).fill(edit.inputs[index]!);
    await press(drawer, save.labels[0]);
    await expect(drawer.getByRole('button', { name: /^Edit .*x = 2 on n2/ })).toBeVisible();
    await expect(lab.entry(/^n2, .*: x = 2, committed/)).toBeVisible();
  });
});

test('a reader of the guide drops and delivers messages', async ({ lab }) => {
  const [open, drawer, drop, request, vote] = readSteps('Control the network');
  const row = ({ labels }: Step): Locator =>
    lab.network
      .getByRole('listitem')
      .filter({ has: lab.page.getByRole('button', { name: labels[0]!.replace('→', 'to') }) });
  await lab.open(open.address);
  await lab.settles();
  await lab.goOn();
  await press(lab.controls, drawer.labels[0]);
  await press(row(drop), drop.labels[1]);
  for (const step of [request, vote]) {
    await press(row(step), request.labels[1]);
    await expect(lab.sentence).toHaveText(step.quotation);
  }
});
