// Tests stepping forward and back by event, round and key event, jumping to either end, and changing the speed.
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Describes the current event by its number, time, logs and messages in flight. */
async function picture(lab: Lab): Promise<readonly string[]> {
  return [
    String(await lab.seq()),
    (await lab.root.getAttribute('data-now'))!,
    ...(await lab.log()),
    ...(await lab.stage()),
  ];
}

test('keys and buttons step one event forward and back', async ({ lab, page }) => {
  await lab.openAt(150);
  const before = await picture(lab);
  await lab.press('.');
  await lab.rests(151);
  const after = await picture(lab);
  expect(after).not.toEqual(before);
  await lab.press(',');
  await lab.rests(150);
  expect(await picture(lab)).toEqual(before);
  await page.getByRole('button', { name: 'Next event' }).click();
  await lab.rests(151);
  expect(await picture(lab)).toEqual(after);
  await page.getByRole('button', { name: 'Previous event' }).click();
  await lab.press('ArrowRight', 'ArrowRight');
  await lab.rests(152);
  await lab.press('ArrowLeft');
  await lab.rests(151);
  expect(await picture(lab)).toEqual(after);
});

test('Home and End jump to the start and to the latest event', async ({ lab, page }) => {
  await lab.openAt(80);
  await lab.press('Home');
  await lab.rests(0);
  await expect(page.getByRole('button', { name: 'Previous event' })).toBeDisabled();
  await expect(lab.root).toHaveAttribute('data-now', '0');
  await lab.press('End');
  await lab.rests(80);
  await page.getByRole('button', { name: 'Go to the start' }).click();
  await lab.rests(0);
});

test('rounds and key events skip several events, and stepping back reverses them', async ({ lab, page }) => {
  // Otherwise a round is animated, and the first event seen is not its last.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.openAt(150);
  for (const [on, back] of [
    ['Shift+ArrowRight', 'Shift+ArrowLeft'],
    ['PageDown', 'PageUp'],
    ['Shift+>', 'Shift+<'],
  ] as const) {
    await lab.press('Home', on);
    await expect.poll(() => lab.seq()).toBeGreaterThan(0);
    const first = await lab.seq();
    await lab.press(on);
    await expect.poll(() => lab.seq()).toBeGreaterThan(first);
    await lab.press(back);
    await lab.rests(first);
  }
  await lab.press('Home');
  await lab.rests(0);
  await page.getByRole('button', { name: 'Next key event' }).click();
  await expect.poll(() => lab.seq()).toBeGreaterThan(0);
});

test('J and L change the speed, and the list offers every speed', async ({ lab, page }) => {
  skipUnlessSampled();
  await lab.openAt(20);
  const speed = page.getByRole('combobox', { name: 'Speed' });
  const usual = await speed.inputValue();
  await lab.press('l');
  await expect(speed).not.toHaveValue(usual);
  await lab.press('j');
  await expect(speed).toHaveValue(usual);
  await lab.press('j');
  await expect(speed).not.toHaveValue(usual);
  await speed.selectOption('Maximum');
  await lab.playButton.click();
  await expect.poll(() => lab.seq()).toBeGreaterThan(100);
});

test('the space bar plays, but on a button it presses the button', async ({ lab, page }) => {
  await lab.openAt(50);
  await lab.press(' ');
  await lab.plays();
  await lab.press('k');
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
  await lab.press('End');
  const seq = await lab.seq();
  await page.getByRole('button', { name: 'Previous event' }).focus();
  await lab.press(' ');
  await lab.rests(seq - 1);
});

test('the timeline’s slider moves to an event', async ({ lab, page }) => {
  await lab.openAt(150);
  const slider = page.getByRole('slider', { name: 'Position in the run' });
  await slider.focus();
  await slider.press('Home');
  await lab.rests(0);
  const diagram = (await page.getByRole('img', { name: /^Space-time diagram/ }).boundingBox())!;
  await page.mouse.click(diagram.x + diagram.width / 3, diagram.y + diagram.height / 2);
  await expect.poll(() => lab.seq()).toBeGreaterThan(0);
  expect(await lab.seq()).toBeLessThan(150);
});
