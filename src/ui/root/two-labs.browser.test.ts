/** Tests that two labs on one page keep separate state and receive only their own key presses. */
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { Lab } from '#app/lab.ts';
import type { OpenHost } from '#app/run/workers.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { App } from './App.tsx';
import { providePlugins } from '#ui/shared/loading/plugins.ts';
import { LabContext } from '#ui/shared/use-lab.ts';
import '#ui/shared/theme/tokens.css';
import '#ui/shared/theme/page.css';

interface Mounted {
  readonly name: string;
  readonly lab: Lab;
  readonly element: HTMLElement;
  readonly remove: () => void;
}

// The screen loads slowly when it is not bundled, so load it before the tests start.
await Promise.all([import('./screen/RunScreen.tsx'), import('./screen/TimelineDrawer.tsx')]);

const openHost: OpenHost = async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null });
const mounted: Mounted[] = [];

async function mount(name: string): Promise<Mounted> {
  const plugin = await plugins.find((other) => other.name === name)!.load();
  const { scenario, id } = plugin.scenarios[1]!; // The first scenario ends after a dozen events.
  const lab = new Lab(openHost, plugin, scenario, { scenarioId: id });
  const element = document.createElement('div');
  element.dataset['testid'] = name;
  document.body.append(element);
  const root = createRoot(element);
  root.render(createElement(LabContext, { value: lab }, createElement(App)));
  await lab.open(plugin, scenario, id);
  lab.screen.drawers.setState({ timeline: true, timelineView: 'time' });
  const remove = (): void => {
    root.unmount();
    lab.dispose();
    element.remove();
  };
  const made = { name, lab, element, remove };
  mounted.push(made);
  return made;
}

const inside = ({ name }: Mounted) => page.getByTestId(name);
const button = (where: Mounted, name: string) => inside(where).getByRole('button', { name, exact: true });
const filter = (where: Mounted) => inside(where).getByRole('textbox', { name: /^Find messages/ });
const node = (where: Mounted, id: string) => inside(where).getByRole('button', { name: new RegExp(`^${id},`) });
const stateOf = ({ lab }: Mounted) => lab.store.getState();
const cursors = () => mounted.map((where) => stateOf(where).cursor);

/** Waits until the check passes. */
const until = (check: () => void) => vi.waitFor(check, { timeout: 20_000, interval: 10 });

let raft: Mounted;
let paxos: Mounted;

beforeEach(async () => {
  await page.viewport(1_800, 900);
  document.body.style.cssText = 'display: grid; grid-template-columns: repeat(2, minmax(0, 1fr))';
  providePlugins(plugins);
  // Mount the labs in order. The first one receives key presses until another one is used.
  raft = await mount('raft');
  await expect.element(button(raft, 'Follow the current event')).toBeVisible();
  paxos = await mount('paxos');
  await expect.element(button(paxos, 'Follow the current event')).toBeVisible();
});

afterEach(() => mounted.splice(0).forEach(({ remove }) => remove()));

test('two labs play at once, and each has its own timeline state', async () => {
  for (const { lab } of mounted) {
    lab.setSpeed(1);
    lab.play();
  }
  await until(() => expect(Math.min(...cursors())).toBeGreaterThan(20));
  for (const { lab } of mounted) lab.pause();
  await button(raft, 'Follow the current event').click();
  await button(raft, 'Zoom in (W)').click();
  await filter(raft).fill('n3');
  await button(paxos, 'Hide heartbeats').click();
  await userEvent.keyboard('m');
  await until(() => expect(paxos.lab.timeline.getState().markers).toHaveLength(1));
  expect(raft.lab.timeline.getState()).toMatchObject({
    follow: false,
    query: 'n3',
    hideHeartbeats: false,
    markers: [],
  });
  expect(paxos.lab.timeline.getState()).toMatchObject({ follow: true, query: '', hideHeartbeats: true });
  await expect.element(button(paxos, 'Follow the current event')).toHaveAttribute('aria-pressed', 'true');
  await expect.element(filter(paxos)).toHaveValue('');
  const [ours, theirs] = mounted.map(({ lab }) => lab.timeline.getState().viewport);
  expect(ours!.scale).toBeGreaterThan(theirs!.scale);
});

test('a key press goes to the focused lab, or else to the one that was used last', async () => {
  await userEvent.keyboard('.');
  await until(() => expect(cursors()).toEqual([1, 0]));
  await node(paxos, 'n2').click();
  await userEvent.keyboard('.');
  await until(() => expect(cursors()).toEqual([1, 1]));
  await userEvent.keyboard('3');
  expect(mounted.map((where) => stateOf(where).selection)).toEqual([null, { type: 'node', node: 'n3' }]);
  button(raft, 'Play').element().focus();
  await userEvent.keyboard('..');
  await until(() => expect(cursors()).toEqual([3, 1]));
  await userEvent.keyboard('{Shift>}?{/Shift}');
  expect(mounted.map((where) => stateOf(where).dialog)).toEqual([{ type: 'help' }, null]);
  await expect.element(page.getByRole('dialog')).toBeVisible();
  await userEvent.keyboard('{Escape}');
  await until(() => expect(stateOf(raft).dialog).toBe(null));
});

test('element ids are unique across labs, and each reference resolves within its own lab', async () => {
  for (const { lab } of mounted) lab.select({ type: 'node', node: 'n1' });
  await expect.element(inside(paxos).getByRole('separator').first()).toBeVisible();
  const ids = Array.from(document.querySelectorAll('[id]'), ({ id }) => id);
  expect(ids.filter((id, place) => ids.indexOf(id) !== place)).toEqual([]);
  for (const { element } of mounted) {
    const fills = Array.from(element.querySelectorAll('[fill^="url(#"]'), (mark) => mark.getAttribute('fill')!);
    for (const fill of fills) expect(element.querySelector(`#${CSS.escape(fill.slice(5, -1))}`)).not.toBe(null);
  }
});

test('when one lab is removed, the other keeps playing and receives key presses', async () => {
  await node(raft, 'n1').click();
  for (const { lab } of mounted) lab.play();
  await until(() => expect(Math.min(...cursors())).toBeGreaterThan(5));
  raft.remove();
  mounted.shift();
  const { cursor } = stateOf(paxos);
  await until(() => expect(stateOf(paxos).cursor).toBeGreaterThan(cursor + 5));
  expect(document.documentElement.dataset['protocol']).toBe('paxos');
  await userEvent.keyboard('k');
  await until(() => expect(stateOf(paxos).status).toBe('paused'));
});
