// Tests guided scenarios: captions, questions, tasks and going back.
import raft from '#protocols/raft/index.ts';
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

// With reduced motion, Next shows the next caption at once, however slow the machine is.
test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openGuide(lab: Lab, address: string, caption: string): Promise<void> {
  await lab.open(address);
  await expect(lab.guide).toContainText(caption);
  await expect(lab.root).toHaveAttribute('data-status', 'paused');
}

async function stepTo(lab: Lab, text: string): Promise<void> {
  for (let patience = 30; !(await lab.guide.textContent())!.includes(text); patience--) {
    expect(patience, `the guide reaches “${text}”`).toBeGreaterThan(0);
    await lab.goOn();
  }
}

const openFigure8 = (lab: Lab): Promise<void> => openGuide(lab, '#/raft/figure-8-broken', 'n1 is the leader in term 4');

test('Next round and Back jump between captions, by button, key and slider', async ({ lab, page }) => {
  skipUnlessSampled();
  await openGuide(lab, '#/two-phase/one-transaction', 'updates x on n2');
  const place = async () => [await lab.sentence.textContent(), await lab.seq()] as const;
  const first = await place();
  await lab.goOn();
  await expect(lab.sentence).not.toHaveText(first[0]!);
  const second = await place();
  await lab.controls.getByRole('button', { name: 'Back' }).click();
  await expect.poll(place).toEqual(first);
  await lab.press('ArrowRight');
  await expect.poll(place).toEqual(second);
  await page.getByRole('slider', { name: 'Rounds' }).press('Home');
  await expect(lab.guide).toContainText('Round 1 ·');
  const why = page.getByRole('button', { name: 'Why?' });
  await why.press('Enter');
  await expect(why).toHaveAttribute('aria-expanded', 'true');
  await page.getByRole('note', { name: 'Why?' }).getByRole('button', { name: 'Show in the Timeline' }).click();
  await expect(lab.why).toBeVisible();
  expect(await findingsLightAndDark(lab, 'main')).toEqual([]);
});

test('a guide stops, asks a question and describes the run correctly, and a task switches the rule on', async ({
  lab,
  page,
}) => {
  await openFigure8(lab);
  const { guide, next } = lab;
  await lab.openTab('Checks');
  await guide.getByRole('button', { name: 'term', exact: true }).hover();
  await expect(page.getByText('A numbered period with at most')).toBeVisible();
  await next.click();
  await expect(guide).toContainText('Can it still be lost?');
  await expect(guide.locator('[aria-description]')).toHaveCount(0);
  await expect(lab.details).toHaveCount(0); // It would give the answer away.
  await guide.getByRole('button', { name: 'No' }).click();
  await expect(guide).toContainText('crashes');
  for (const sentence of ['n5 is back', 'n5 wins', 'the entry is lost.']) await stepTo(lab, sentence);
  await expect(guide).toContainText('You said No. It was Yes.');
  await next.click();
  await guide.getByRole('button', { name: 'Switch the rule on' }).click();
  await expect(guide).toHaveAttribute('data-phase', 'going');
  for (const sentence of ['but n1 waits', 'it was never committed', 'Conclusion']) await stepTo(lab, sentence);
  await expect(next).toBeDisabled();
  await guide.getByRole('button', { name: 'Another way to lose data' }).click();
  await expect(lab.picker).toContainText('2015');
});

test('“Your turn” is done by crashing the server from its card', async ({ lab }) => {
  await openGuide(lab, '#/raft/first-election', 'which runs out first?');
  await lab.node('n3').locator('circle').first().click();
  for (const caption of ['votes for itself', 'is a majority', 'A client asks', 'One copy is not safe', 'is safe.']) {
    await expect(lab.guide).toContainText(caption);
    await lab.next.click();
  }
  await expect(lab.guide.getByRole('heading')).toHaveText('Your turn');
  await expect(lab.guide).toContainText('Click a server, then choose Crash.');
  await lab.leader.locator('circle').first().click();
  await lab.selected.getByRole('button', { name: /^Crash/ }).click();
  await expect(lab.node('n3')).toHaveAccessibleName(/, down/);
  await expect(lab.guide).toContainText(/n3 is down\. Without its messages|timer ran out, so it asks for votes/);
  await expect(lab.next).toBeEnabled();
});

test('the run continues when its guide is closed', async ({ lab }) => {
  await openFigure8(lab);
  await lab.guide.getByRole('button', { name: 'Close the guide' }).click();
  await expect(lab.guide).toHaveCount(0);
  await expect(lab.next).toHaveText('Next round');
  await lab.press(' ');
  await lab.plays();
});

test('a rule on the Rules page shows where it is missing, what fails, and the same run with it on', async ({
  lab,
  page,
}) => {
  skipUnlessSampled();
  const { rules, properties } = raft.strings.en;
  await lab.open('#/tools/safeguards/raft');
  await page.getByRole('button', { name: `Watch it fail without “${rules['vote-once']!.title}”` }).click();
  const { guide, next } = lab;
  await expect(guide).toContainText(rules['vote-once']!.title);
  await stepTo(lab, `“${properties['VoteOnce']!.title}” is violated`);
  await next.click();
  await guide.getByRole('button', { name: 'Switch the rule on' }).click();
  await expect(guide).toHaveAttribute('data-phase', 'going');
  await stepTo(lab, 'Conclusion');
  await expect(guide).toContainText(`“${properties['VoteOnce']!.title}” is not violated`);
  await guide.getByRole('button', { name: 'See the rules' }).click();
  await expect(page).toHaveURL(/#\/tools\/safeguards$/);
});

test('reloading or sharing the address returns to the question', async ({ lab, page }) => {
  skipUnlessSampled();
  await openFigure8(lab);
  const { guide } = lab;
  await expect(guide).toHaveAttribute('data-phase', 'standing');
  await lab.next.click();
  await expect(guide).toContainText('Can it still be lost?');
  await expect(page).toHaveURL(/&t=20&g=figure-8-broken&open=/);
  await page.reload();
  await expect(guide).toContainText('Can it still be lost?');
  await expect(lab.drawerButton('Checks')).toBeDisabled();
  await expect(lab.picker).toHaveText('A question');
  await lab.rests(20);
  await lab.press(' '); // Play continues without an answer.
  await expect(guide).toContainText('crashes');
});

test('a fold says what it skipped, and a click on its dots opens it', async ({ lab, page }) => {
  await openGuide(lab, '#/raft/lease-pause', raft.strings.en.scenarios['lease-pause']!.title);
  await stepTo(lab, 'folded');
  await expect(lab.guide.getByRole('button', { name: /^After \d+ folded rounds: \w+/ })).toBeVisible();
  const [folds, seq] = [page.locator('[data-folded]'), await lab.seq()];
  await folds.first().click();
  await expect(folds).toHaveCount(0);
  await lab.goOn();
  expect(await lab.seq()).toBeLessThan(seq);
});

test('a generated guide says what the server did, then the verdict and then its hint', async ({ lab }) => {
  await lab.open('#/ring/write-quorum-off');
  await expect(lab.guide).toBeVisible();
  await stepTo(lab, 'With the rule on');
  await expect(lab.guide.locator('[data-line]')).toHaveText([/acknowledges/, /is violated/, /^With the rule on/]);
});
