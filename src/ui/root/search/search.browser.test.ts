/** Tests that search results open, even in another protocol, and that a typed plan line is executed. */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { openScenario } from '#app/play/scenarios/open-scenario.ts';
import type { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { labOnPage } from '#ui/root/lab-on-page.ts';
import { catalogueIn } from './catalogue.ts';
import { protocolEntries } from './protocol-entries.ts';
import { searchStrings } from './strings/en.ts';

/** The timeout for one step, which may have to load code on a busy machine. */
const PATIENT = { timeout: 20_000 };
/** The timeout for a whole test. */
const LONG = { timeout: 120_000 };

// The plugins load slowly when they are not bundled, so load them before the tests start.
await catalogueIn('en').load(plugins, 'raft');

let lab: Lab;
const state = () => lab.store.getState();

beforeAll(async () => {
  await page.viewport(1_440, 900);
  lab = await labOnPage(plugins, async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }));
});
afterAll(() => lab.dispose());
beforeEach(async () => {
  await openScenario(lab, plugins, 'raft');
  lab.pause();
  await vi.waitFor(() => expect(state().status).toBe('paused'), PATIENT);
});

/** Types a query, and presses Enter once `first` is the top result. */
async function seek(typed: string, first: string): Promise<void> {
  lab.openDialog({ type: 'palette' });
  await userEvent.fill(page.getByRole('combobox', { name: 'Search' }), typed);
  await expect.element(page.getByRole('option').first(), PATIENT).toHaveAttribute('data-result-id', first);
  await userEvent.keyboard('{Enter}');
  await vi.waitFor(() => expect(state().dialog).toBe(null), PATIENT);
}

test('keys typed while the search loads reach its field, and Enter acts on the typed text', LONG, async () => {
  // Shortcuts are bound once the run screen has loaded.
  await expect.element(page.getByRole('region', { name: 'Cluster' }), PATIENT).toBeVisible();
  await userEvent.keyboard('{Control>}k{/Control}cut n1>n');
  const field = page.getByRole('combobox', { name: 'Search' });
  await expect.element(field, PATIENT).toHaveValue('cut n1>n');
  await expect.element(field, PATIENT).toHaveFocus();
  await userEvent.keyboard('2{Enter}');
  await vi.waitFor(() => expect(state().branch.moments.at(-1)!.world.links['n1>n2']?.cut).toBe(true), PATIENT);
});

test('choosing a scenario of another protocol opens that protocol', LONG, async () => {
  await seek('3pc split brain', 'scenario:three-phase/split-brain');
  await vi.waitFor(() => expect(state()).toMatchObject({ scenarioId: 'split-brain' }), PATIENT);
  expect(state().plugin.protocol.name).toBe('three-phase');
});

test.each([
  ['rule', 'raft'],
  ['rule', 'three-phase'],
  ['property', 'raft'],
  ['setting', 'two-phase'],
] as const)('a %s of %s is shown in its list, and has the focus', LONG, async (kind, protocol) => {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  const { id, title } = protocolEntries(plugin, 'en').findLast((entry) => entry.kind === kind)!;
  await seek(`${protocol} ${searchStrings.en.kinds[kind]} ${title}`, id);
  await expect.poll(() => document.activeElement?.matches('li[data-found]'), PATIENT).toBe(true);
  expect(document.activeElement!.querySelector('h3')!.textContent).toContain(title);
  expect(state().plugin.protocol.name).toBe(protocol);
});

test('a typed plan line is executed immediately, or at the given time', LONG, async () => {
  await seek('cut n1>n2', 'command:plan-line');
  await vi.waitFor(() => expect(state().branch.moments.at(-1)!.world.links['n1>n2']?.cut).toBe(true), PATIENT);
  expect(state().branch.moments.at(-1)!.world.links['n2>n1']?.cut ?? false).toBe(false);
  await seek('500ms crash n1', 'command:plan-line');
  await vi.waitFor(() => expect(state().branch.moments.at(-1)!.world.nodes['n1']!.status).toBe('down'), PATIENT);
  expect(state().time).toBe(500);
});

test('an invalid plan line shows an error and keeps the search open', LONG, async () => {
  lab.openDialog({ type: 'palette' });
  await userEvent.fill(page.getByRole('combobox', { name: 'Search' }), 'crash n9');
  await userEvent.keyboard('{Enter}');
  await expect.element(page.getByText('there is no node n9'), PATIENT).toBeVisible();
  expect(state().dialog).not.toBe(null);
  lab.openDialog(null);
});
