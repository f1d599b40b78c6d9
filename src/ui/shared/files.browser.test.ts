/** Tests that the user's files open on the right page and leave the current run intact. */
import { createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { Lab } from '#app/lab.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { LabContext } from './use-lab.ts';
import { App } from '#ui/root/App.tsx';
import { providePlugins } from './loading/plugins.ts';
import { openFiles } from './files.ts';
import './theme/tokens.css';
import './theme/page.css';

async function openLab(): Promise<Lab> {
  await page.viewport(1_300, 800);
  providePlugins(plugins);
  const plugin = await plugins[0]!.load();
  const { scenario, id } = plugin.scenarios[0]!;
  const lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), plugin, scenario, {
    scenarioId: id,
  });
  const element = document.body.appendChild(document.createElement('div'));
  const root = createRoot(element);
  onTestFinished(() => {
    root.unmount();
    lab.dispose();
    element.remove();
  });
  root.render(createElement(LabContext, { value: lab }, createElement(App)));
  return lab;
}

const dialog = page.getByRole('dialog');
const main = page.getByRole('main');

test('a plan file fills in the new scenario form and keeps the current run until the scenario starts', async () => {
  const lab = await openLab();
  const { branch } = lab.store.getState();
  await openFiles(lab, [new File(['# two leaders\r\n1200ms partition n1,n2 | n3,n4,n5\r\n2s heal\r\n'], 'plan.txt')]);
  const plan = dialog.getByRole('textbox', { name: 'Plan' });
  await expect.element(plan).toHaveValue('# two leaders\n1200ms partition n1,n2 | n3,n4,n5\n2s heal');
  expect(lab.store.getState().branch).toBe(branch);
  await dialog.getByRole('button', { name: 'Start', exact: true }).click();
  await expect.poll(() => lab.store.getState().branch.scenario.plan.length).toBe(2);
});

test('a log in an unknown format is parsed with the user’s expression', async () => {
  const lab = await openLab();
  await openFiles(lab, [new File(['alice begins\nbob hears\nbob ends\n'], 'own.log')]);
  await expect.element(main.getByRole('heading', { name: 'Log format' })).toBeVisible();
  await main.getByRole('button', { name: 'Read the log' }).click();
  await expect.element(main).toMatchTextContent('3 events on 2 lanes');
  await expect.element(main).toMatchTextContent('Server log');
});

test('logs with the same name open together, and the page says how they were read', async () => {
  const lab = await openLab();
  const log = (second: number): File => new File([`{"ts":171456480${second},"msg":"up"}\n`], 'etcd.log');
  await openFiles(lab, [log(2), log(1), log(3)]);
  await expect.element(main).toMatchTextContent('3 events on 3 lanes');
  await expect.element(main).toMatchTextContent('Several files are called etcd.log, so they were numbered');
});

test('a scenario in an old format names the defaults that it keeps', async () => {
  const lab = await openLab();
  await openFiles(lab, [new File(['{"consensusLab":1,"protocol":"raft"}'], 'old.json')]);
  await expect.element(page.getByText(/Strict pre-vote.*set "consensusLab" to/)).toBeVisible();
});

test('each step of an etcd trace shows the state of every server', async () => {
  const lab = await openLab();
  const event = (nid: string, name: string, role: string, term: number): string =>
    `{"tag":"trace","event":{"name":"${name}","nid":"${nid}","state":{"term":${term},"vote":"0","commit":0},"role":"${role}","log":2,"conf":[["1","2"],[]]}}\n`;
  const text = [
    event('1', 'InitState', 'StateFollower', 1),
    event('2', 'InitState', 'StateFollower', 1),
    event('1', 'BecomeLeader', 'StateLeader', 2),
  ].join('');
  await openFiles(lab, [new File([text], 'etcd.ndjson')]);
  await expect.element(main).toMatchTextContent('3 events on 2 lanes');
  (main.getByRole('slider', { name: 'Event' }).element() as HTMLElement).focus();
  await userEvent.keyboard('{End}');
  await expect.element(main.getByRole('region', { name: 'Selected event' })).toMatchTextContent('role leader');
});

test('setting an initial value checks the history again', async () => {
  const lab = await openLab();
  const line = (type: string, value: string): string =>
    `{:process 0 :type :${type} :f :get :key "x" :value ${value}}\n`;
  await openFiles(lab, [new File([line('invoke', 'nil'), line('ok', '0')], 'zero.edn')]);
  await expect.element(main).toMatchTextContent('Not linearizable');
  await main.getByRole('textbox', { name: 'Initial value' }).fill('0');
  await userEvent.keyboard('{Enter}');
  await expect.element(main).not.toMatchTextContent('Not linearizable');
  await expect.element(main.getByRole('textbox', { name: 'Initial value' })).toHaveValue('0');
});
