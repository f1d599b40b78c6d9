// The Network drawer, and the stage's notice about lasting faults.
import { findingsLightAndDark } from './axe.ts';
import { expect, test, type Lab } from './lab.ts';
import { skipUnlessSampled } from './sampled.ts';

/** Two Paxos proposers race, with ten messages in flight. */
const DUEL =
  '#s=9.tshFHG1QwU7DMAz9lcpcg9SkdGU9TEKILwBOVQ9Z6m5haVKStDAh_h23dJUQk6Uofn5-z3YFvfx0AVjOOEUlNiy7YylF9APW7At673oX0AcoARhIpbCP7pIalN6uxffB-aGbkk6-Oa_jmcCD182jM0NnqZAx6I8yIIdSLF8xf2chbQ_UO2p5e3GdRdGfn0Z6oOQiTRk0OkSiDjocsYGylSYgAzSoonb2RXfohkjknLhH0o17lJRPaeuMcR-_A3tstKce8rBSnaCcVl6GWkWyyXBPZde2sz-jvujPD22k6crtVD7oEV_7BcnTCfIuyojP6MfZa1L-ZlXNqiqbFWipEBPFd5Yny65JRAk1nZyI1T0rCloUDUn7xBJP3HCgfs7Sv3h2I1ZcGY2WZEUiY2LzFV_9xM7mq5-SJ_wnOVOuWRHOr-HZgteM53SpQuF2IwuofwA&t=15&open=network';
/** Raft with 30% loss, a slow n1, a held vote, a lost AppendEntries and a pending disk sync. */
const FAULTS =
  '#s=9.h_ztuk2RQW_bMAyF_4rBoTdmkOLEA3woUKDrKYcNW3cxclBsuhHqSJlIJw2K_fdRdlIUBmzw6fPTI9lAcr0AlmhxvbJmjY0tcWnR6CNppC2-Aw3Uio_htz9QHAXqlTEIe3JJduS0tmutj4n-RCGoezcwIbAk38qPm5rNENo9ta8_x5jGwweYyHUM9fRd-NDRGyD0cRjimdJ80PmkEVQeyDE9Jt_nW79aBBdYqYdeKEGtKTi4I--jfD9RukBdrRB2Ttq94hXCWe3jeZY7z68bJxRa5ay5BX7iS2hvcZmYtfGNP3iZHU7azBRqDpPCR3Vl-VNfki7XZKXJI3vxJ3o-XqXKTFqKoiF-UTpNTvO9Z-flKaaNTiSjWfyHzRabppr-ob8jsRStvR8mpDiOUrwVFra6LyWbb7g2pe4oDl0R7H0ov-gZNhWudGask1V1EZaY32Whe18srTlwZvLuYYjMRWnusuFSa9p1XdtTBdv_&t=20&open=at-627';

const button = ({ page }: Lab, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const rows = (lab: Lab) => lab.network.getByRole('listitem');
const notice = (lab: Lab) => lab.cluster.locator('[data-part=network-faults]');
const actions = ({ page }: Lab) => page.evaluate(() => window.lab.store.getState().undoable);

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 650 } });

test('all messages of a duel are in view, and one click or key delivers or drops each', async ({ lab, page }) => {
  await lab.open(DUEL);
  await expect(rows(lab)).toHaveCount(10);
  await expect(rows(lab).last()).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page.getByRole('list', { name: 'To n4' }).getByRole('listitem')).toContainText(['1:n1', '1:n5', 'tea']);

  await button(lab, 'Accept tea from n1 to n2').hover();
  await expect(lab.message('Accept from n1 to n2')).toHaveAttribute('data-pointed');
  await button(lab, 'Deliver: Prepare ballot 1:n5 from n5 to n2').dblclick({ delay: 100 });
  await expect(button(lab, 'Deliver: Accept tea from n1 to n2')).toBeFocused();
  expect(await actions(lab)).toBe(1);

  await lab.press('Tab', 'Enter');
  await expect(rows(lab).filter({ hasText: 'tea (lost)' }).getByRole('button')).toHaveCount(1);
  await expect(button(lab, 'Drop: Prepare ballot 1:n5 from n5 to n3')).toBeFocused();
  await expect(lab.message('Prepare from n5 to n3')).toHaveAttribute('data-pointed');

  await lab.press('Shift+Tab', 'Shift+Tab', 'Enter');
  await expect(button(lab, 'Deliver now')).toBeFocused();
  await expect(button(lab, 'Duplicate')).toBeVisible();
  await lab.press('Tab', 'Enter');
  await expect(button(lab, 'Prepare ballot 1:n5 (held) from n5 to n3')).toBeFocused();

  await lab.playButton.click();
  await expect(lab.network).toContainText('Pause to see the messages in flight');
  await expect(rows(lab)).toHaveText([/\(held\)/]);
});

test('the table and a card set faults, which the stage names until they end', async ({ lab, page }) => {
  await lab.openRun({ length: 150, open: 'none' });
  const place = await lab.node('n1').boundingBox();
  await lab.node('n2').press('Enter');
  await button(lab, 'Slow down its links').click();
  await expect(notice(lab)).toHaveText('n2’s links are slow');
  expect(await lab.node('n1').boundingBox()).toEqual(place);
  await notice(lab).click();
  await expect(page).toHaveURL(/open=network/);
  await button(lab, 'All links, Loss: 0%').click();
  await button(lab, '30%').click();
  await expect(button(lab, 'n2’s links, Loss: 30%')).toHaveAttribute('data-state', 'inherited');

  await button(lab, 'Change one server or link').click();
  await page.getByRole('menuitem', { name: /^n1/ }).click();
  await page.getByRole('menuitem', { name: 'n3 → n1' }).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expect(button(lab, /^n3 → n1, Latency/)).toBeFocused();
  await button(lab, /^n3 → n1, Latency/).click();
  await page.getByLabel('Minimum latency').fill('700');
  await page.getByLabel('Maximum latency').fill('80');
  await lab.press('Enter');
  await expect(page.getByRole('alert')).toContainText('with the smaller one first');
  await lab.press('0', 'Enter');
  await expect(button(lab, 'n3 → n1, Latency: 700–800 ms')).toBeFocused();
  await expect(notice(lab)).toHaveText('30% of messages are lost · n2’s links are slow · and 1 more');
  expect(await actions(lab)).toBe(3);

  await button(lab, 'Restore: n2’s links').click();
  await expect(lab.network.getByRole('rowheader')).toHaveText(['All links', 'n3 → n1']);
  await button(lab, 'Heal').click();
  await expect(notice(lab)).toHaveCount(0);
  await lab.command('Network: latency and loss');
  await expect(button(lab, /^All links, Latency/)).toBeFocused();
});

test('Normal restores a server’s links if only some of them are slow', async ({ lab, page }) => {
  await lab.openRun({ length: 150, open: 'network' });
  const addRow = async (name: string) => {
    await button(lab, 'Change one server or link').click();
    await page.getByRole('menuitem', { name: /^n1/ }).click();
    await page.getByRole('menuitem', { name }).click();
  };
  await addRow('n3 → n1');
  await button(lab, /^n3 → n1, Latency/).click();
  await button(lab, /^Slow/).click();
  await expect(notice(lab)).toHaveCount(1);
  await addRow('All its links');
  await button(lab, /^n1’s links, Latency/).click();
  await button(lab, /^Normal/).click();
  await expect(notice(lab)).toHaveCount(0);
});

test('the table cuts one direction, and lists it apart from a partition', async ({ lab, page }) => {
  await lab.openRun({ length: 150, plan: '1ms partition n1,n2,n3,c1 | n4,n5', open: 'network' });
  const names = lab.network.getByRole('rowheader');
  await button(lab, 'Change one server or link').click();
  await page.getByRole('menuitem', { name: /^n1/ }).click();
  await page.getByRole('menuitem', { name: 'n3 → n1' }).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await button(lab, /^n3 → n1, Loss/).click();
  await button(lab, 'Cut').click();
  await expect(names).toHaveText(['All links', 'Partition: n1, n2, n3, c1 | n4, n5', 'Cut: n3 → n1']);
  await expect(button(lab, /^All links, Latency/)).toBeFocused();
  await button(lab, /^Restore: Partition/).click();
  await expect(names).toHaveText(['All links', 'Cut: n3 → n1']);
  await button(lab, /^Restore: Cut/).click();
  await expect(names).toHaveText(['All links']);
});

test('a row shortens a long value, and names an outdated term', async ({ lab }) => {
  const plan = ['fire n1 election', 'fire n2 election', 'fire n2 election', `request c1 put x ${'a'.repeat(160)}`];
  const config = { preVote: false, sessions: false, waitForLeader: false };
  await lab.openRun({ length: 10, config, plan: plan.map((line) => `1ms ${line}`).join('\n'), open: 'network' });
  await expect(button(lab, 'RequestVote vote? · term 1 from n1 to n2')).toBeVisible();
  await expect(button(lab, 'RequestVote vote? from n1 to n3')).toBeVisible();
  expect((await rows(lab).filter({ hasText: 'aaa…' }).boundingBox())!.height).toBeLessThan(80);
});

test('a long queue is cut after 50 rows, and a held link can be restored', async ({ lab }) => {
  skipUnlessSampled();
  await lab.openRun({ length: 900, plan: '0ms hold n5-n1,n5-n2,n5-n3,n5-n4', open: 'network' });
  await expect(rows(lab)).toHaveCount(50);
  await button(lab, /^Show more/).click();
  await expect(rows(lab)).toHaveCount(100);
  await button(lab, /^Restore: .* held/).click();
  await expect(notice(lab)).toHaveCount(0);
});

test('messages that would read the same name their terms', async ({ lab }) => {
  skipUnlessSampled();
  await lab.openRun({
    length: 8,
    config: { preVote: false },
    plan: '1ms fire n1 election\n2ms fire n1 election',
    open: 'network',
  });
  await expect(rows(lab).filter({ hasText: 'n2' })).toContainText(['vote? · term 1', 'vote? · term 2']);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('lost and held messages are marked, a sync can be finished, and a refusal gives its reason', async ({
    lab,
    page,
  }) => {
    skipUnlessSampled();
    await lab.open(FAULTS);
    for (const label of ['x = 1 (lost)', 'yes (held)']) await expect(lab.cluster).toContainText(label);
    await button(lab, 'Network').tap();
    await expect(lab.network.getByRole('heading')).toHaveText('3 messages in flight, 1 lost');
    expect(await findingsLightAndDark(lab, '[data-part=network]')).toEqual([]);
    await button(lab, 'Finish: n3 is syncing its disk').tap();
    await expect(rows(lab)).toHaveCount(3);
    await button(lab, '1 heartbeat').tap();
    await expect(rows(lab)).toHaveCount(4);

    await page.evaluate(() => window.lab.choose({ type: 'pause', node: 'n1' }));
    const deliver = button(lab, 'Deliver: AppendEntries x = 1 from n3 to n1');
    await expect(deliver).toBeDisabled();
    await deliver.press('Enter');
    await expect(rows(lab).getByRole('alert')).toHaveText('n1 is paused');

    await button(lab, 'AppendEntries x = 1 from n3 to n1').tap();
    await button(lab, 'Deliver later…').tap();
    await expect(page.getByRole('dialog', { name: 'Delay AppendEntries from n3 to n1' })).toBeVisible();
  });
});
