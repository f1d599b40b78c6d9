/**
 * Input in the scenario dialog survives a change of protocol. Lines that do not fit are reported, and nothing is lost.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import type { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { parsePlan, printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { labOnPage } from '#ui/root/lab-on-page.ts';

/** A generous timeout, because code is loaded on demand and the machine may be busy. */
const PATIENT = { timeout: 20_000 };
/** The timeout for a whole test, in milliseconds. */
const LONG = 120_000;
let lab: Lab;

beforeAll(async () => {
  await page.viewport(1_440, 900);
  lab = await labOnPage(plugins, async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }));
}, LONG);
afterAll(() => lab.dispose());

const PLAN = '200ms request c1 put x 1\n300ms crash n2\n400ms fire n1 heartbeat\n500ms request c1 propose tea';
const plan = page.getByRole('textbox', { name: 'Plan' });
const protocol = page.getByRole('combobox', { name: 'Protocol' });
const start = page.getByRole('button', { name: 'Start', exact: true });

test(
  'a typed plan is kept when switching to another protocol and back',
  async () => {
    lab.openDialog({ type: 'scenario' });
    await plan.fill(PLAN);
    await expect.element(page.getByRole('alert'), PATIENT).toMatchTextContent(/line 4 of the plan/);
    await protocol.selectOptions('paxos');
    await expect.element(page.getByRole('alert'), PATIENT).toMatchTextContent(/line 1 of the plan/);
    await expect.element(plan, PATIENT).toHaveValue(PLAN);
    await protocol.selectOptions('two-phase');
    await expect
      .element(page.getByText(/^Line 3: there is no timer heartbeat; expected one of: votes/), PATIENT)
      .toBeVisible();
    await expect.element(page.getByRole('alert'), PATIENT).toMatchTextContent(/line 4 of the plan/);
    await protocol.selectOptions('raft');
    await expect.element(plan, PATIENT).toHaveValue(PLAN);
    await page.getByRole('button', { name: 'Comment out this line' }).click();
    await expect.element(plan, PATIENT).toHaveValue(PLAN.replace('500ms', '# 500ms'));
    await expect.element(start, PATIENT).toBeEnabled();
  },
  LONG,
);

test(
  'the current run’s plan is also kept when switching protocols',
  async () => {
    lab.openDialog({ type: 'scenario' });
    await plan.fill('300ms crash n2');
    await start.click();
    await vi.waitFor(() => expect(lab.store.getState()).toMatchObject({ dialog: null, scenarioId: null }), PATIENT);
    lab.openDialog({ type: 'scenario' });
    await protocol.selectOptions('zab');
    await expect.element(plan, PATIENT).toHaveValue('300ms crash n2');
    await start.click();
    await vi.waitFor(() => expect(lab.store.getState().plugin.protocol.name).toBe('zab'), PATIENT);
    expect(lab.store.getState().branch.scenario.plan).toEqual(parsePlan('300ms crash n2'));
    expect(printPlan(lab.store.getState().branch.scenario.plan)).toBe('300ms crash n2');
  },
  LONG,
);

test(
  'a request that waits gets a warning, and the dialog accepts the suggested lines',
  async () => {
    const first = '1s request c1>n1 put x 1\n1s request c2 put x 2';
    const advice = ['1001ms client c3 at n2', '1001ms request c3>n2 put x 3'];
    const warning = page.getByText(`write “${advice[0]}” and “${advice[1]}”`);
    lab.openDialog({ type: 'scenario' });
    await plan.fill(`${first}\n1001ms write x = 3 on n2`);
    await expect.element(warning, PATIENT).toBeVisible();
    await plan.fill([first, ...advice].join('\n'));
    await expect.element(warning, PATIENT).not.toBeInTheDocument();
    expect(page.getByRole('button', { name: /^Comment out/ }).query()).toBeNull();
    await plan.fill(`${first}\n1001ms write x = 3 on n2`);
    await start.click();
    await expect.element(plan, PATIENT).not.toBeInTheDocument();
    await expect.element(warning, PATIENT).toBeVisible();
  },
  LONG,
);

test(
  'the warning about a client that is placed too early stays after its line has run',
  async () => {
    lab.openDialog({ type: 'scenario' });
    await plan.fill('10ms client c1 at n1\n20ms isolate n1\n30ms request c1 put x 1');
    await start.click();
    await expect.element(plan, PATIENT).not.toBeInTheDocument();
    await lab.choose({ type: 'heal' }, 40);
    await expect.element(page.getByText('does not keep c1 with n1'), PATIENT).toBeVisible();
    expect(page.getByText('has no effect at that time').query()).toBeNull();
  },
  LONG,
);
