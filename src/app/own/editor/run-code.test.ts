/**
 * Tests Run, the Tests tab and the ways to open the editor, with real sandboxes.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { exportNames, exportRun } from '#app/site/exports/export-run.ts';
import type { Lab } from '#app/lab.ts';
import { encodeLink } from '#app/share/codec.ts';
import { momentOf } from '#app/state.ts';
import { ownCode } from '#model/own-name.ts';
import { parse } from '#model/text.ts';
import { closeBrowser, openTab, stubBrowser, typeAndRun } from '#testing/app/editor-tabs.ts';
import { counterSource } from '#testing/own-protocols/counter-source.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { editorOf } from './editor.ts';
import { handlersAt } from './handlers-run.ts';
import { createFile, openDocument, openExample, openOwnCode } from './open.ts';
import { savedFiles, saveFile } from './saved-files.ts';
import { followServedFile } from './served-file.ts';
import { openFailure, runTests } from './tests.ts';

beforeEach(() => void stubBrowser());
afterEach(closeBrowser);

const sourceOn = (lab: Lab): string | null => ownCode(lab.store.getState().plugin.protocol.name);

function countsOn(lab: Lab): readonly unknown[] {
  const state = lab.store.getState();
  const { nodes } = momentOf(state).world;
  return state.branch.scenario.servers.map((id) => {
    const server = nodes[id]!.state as { readonly json: string } | null;
    return server && (JSON.parse(server.json) as { readonly count: unknown }).count;
  });
}

async function labAt(time: number, source = counterSource()): Promise<Lab> {
  const { lab } = await openTab();
  expect(await typeAndRun(lab, source)).toBe(true);
  await goTo(lab, time);
  return lab;
}

test('Run repeats the plan and the user’s actions with the new code, and stays at the same time', async () => {
  const lab = await labAt(200);
  await lab.choose(parse('crash n3'));
  await goTo(lab, 400);
  await goTo(lab, 250);
  expect(countsOn(lab)).toEqual([1, 1, null]);
  await typeAndRun(lab, counterSource('node.state.count += 10;'));
  expect([lab.store.getState().time, countsOn(lab)]).toEqual([250, [10, 10, null]]);
  await goTo(lab, 400);
  expect(countsOn(lab)).toEqual([20, 20, null]);
});

test('Run follows an edit of the scenario’s plan', async () => {
  const lab = await labAt(400);
  await typeAndRun(lab, counterSource().replace('300ms request c2>n1 put x 1', '300ms crash n2'));
  expect(countsOn(lab)).toEqual([1, null, 1]);
});

/** n2 votes before it persists, which only a crash within that step shows. */
const VOTES_FIRST = ownFile(`servers: 2, faults: ['crash'], persistent: ['n'],
start(node) { if (node.id === 'n1') node.send('n2', { type: 'Prepare' }); },
messages: {
  Prepare(node) { node.state.n = 1; node.send('n1', { type: 'Vote' }); node.persist(); },
  Vote(node) { node.state.n = 1; }, Hello() {},
},
properties: { Stored: ({ n1, n2 }) => !n1?.n || n2?.n !== 0 },`);

test('Run keeps a crash within a step, and reports it only if its message is gone', async () => {
  const lab = await labAt(0, VOTES_FIRST);
  const editor = editorOf(lab);
  await runTests(editor);
  const { trace } = editor.store.getState().tests!.results.find(({ title }) => title.startsWith('Crash'))!.failure!;
  const torn = trace!.scenario.plan.find(([, choice]) => 'packet' in choice)![1];
  await openFailure(editor, VOTES_FIRST, trace!, 'Crash points');
  const { branch } = lab.store.getState();
  expect(
    handlersAt(
      branch,
      branch.moments.find(({ choice }) => choice?.type === torn.type),
    ),
  ).toEqual(['messages.Prepare']);

  async function afterEdit(text: string, replacement: string) {
    await typeAndRun(lab, VOTES_FIRST.replace(text, replacement));
    await goTo(lab, 1_000);
    const { violated } = lab.store.getState().branch.checkStates.at(-1)!;
    return [violated.map(({ property }) => property), editor.store.getState().leftOut[0]];
  }
  expect(await afterEdit('start', '/* A comment. */ $&')).toEqual([['Stored'], undefined]);
  expect(await afterEdit("node.send('n2'", "node.send('n2', { type: 'Hello' }), $&")).toEqual([['Stored'], undefined]);
  expect(await afterEdit("node.send('n1'", 'node.persist(); $&')).toEqual([[], undefined]);
  expect(await afterEdit("node.id === 'n1'", 'false')).toEqual([[], expect.stringContaining('deliver n1>n2')]);
});

test('Run names the actions that the new code cannot repeat', async () => {
  const lab = await labAt(200);
  await lab.choose(parse('crash n3'));
  await typeAndRun(lab, counterSource(undefined, 'servers: 2,'));
  expect([countsOn(lab), editorOf(lab).store.getState().leftOut]).toEqual([[1, 1], ['200ms crash n3']]);
});

test.each([
  ['a syntax error', counterSource('node.state.count += ;'), /^Syntax error/, 8],
  ['an empty file', '', /empty/, null],
  ['another import', `import fs from 'node:fs';\nfs.x;\n${counterSource()}`, /consensus-lab/, 1],
  ['a misspelled field', counterSource(undefined, 'timer: {},'), /timer/, 11],
  ['an invalid plan', counterSource().replace('100ms request', '100ms reqest'), /reqest/, 4],
])('after %s, the text is saved and the last good run stays', async (_, source, reason, line) => {
  const lab = await labAt(200);
  const { branch } = lab.store.getState();
  expect(await typeAndRun(lab, source)).toBe(false);
  expect(editorOf(lab).store.getState().failure).toEqual({
    source,
    reason: expect.stringMatching(reason),
    line,
    column: line === null ? null : expect.any(Number),
  });
  expect(lab.store.getState().branch).toBe(branch);
  expect(savedFiles()).toMatchObject([{ text: source, ran: counterSource() }]);
});

test('Run reports an exception that the run on screen has not reached yet', async () => {
  const lab = await labAt(0, counterSource('node.state.missing.field = 1;'));
  expect(countsOn(lab)).toEqual([0, 0, 0]);
  expect(editorOf(lab).store.getState().failure).toMatchObject({
    line: 8,
    reason: expect.stringContaining('field'),
    crash: { node: 'n1' },
  });
});

test('if the new code floods the network, Run shows where that happens', async () => {
  const lab = await labAt(2_000);
  expect(await typeAndRun(lab, counterSource("node.send(node.others, { type: 'Add' });"))).toBe(true);
  const { branch, cursor } = lab.store.getState();
  expect(branch.checkStates[cursor]!.violated).toMatchObject([{ property: 'NoFlood', seq: cursor }]);
});

test('a later visit runs the version that ran last, and shows the unfinished one', async () => {
  editorOf(await labAt(0)).edit('while (true) {');
  const { lab } = await openTab();
  await openOwnCode(lab);
  expect([sourceOn(lab), editorOf(lab).document.text]).toEqual([counterSource(), 'while (true) {']);
});

test('a reload finds the saved file that the run’s code came from', async () => {
  const first = await labAt(200);
  editorOf(first).edit('unfinished');
  const { lab, plugins } = await openTab();
  await openFragment(lab, plugins, `#${(await linkTo(first)).fragment}`);
  expect(editorOf(lab).document).toMatchObject({ id: editorOf(first).document.id, text: 'unfinished' });
});

test('a reload shows the saved file, even if another tab has run a newer version of it', async () => {
  const first = await labAt(200);
  const { id, fileName } = editorOf(first).document;
  const link = `#${(await linkTo(first)).fragment}`;
  saveFile({ id: id!, fileName, text: 'newer', ran: 'newer', savedAt: Date.now() }, false);
  const { lab, plugins } = await openTab();
  await openFragment(lab, plugins, link);
  expect(editorOf(lab).document).toMatchObject({ id, fileName, text: 'newer', place: 'storage' });
});

test('New file saves a file of its own each time', async () => {
  const { lab } = await openTab();
  await createFile(lab);
  await createFile(lab);
  expect(
    savedFiles()
      .map(({ fileName }) => fileName)
      .toSorted(),
  ).toEqual(['protocol-2.ts', 'protocol.ts']);
});

test('an example, and starting a named document again, keep the earlier text', async () => {
  const { lab } = await openTab();
  const document = { id: 'course', fileName: 'course.ts', initial: counterSource() };
  await openDocument(lab, document);
  editorOf(lab).edit('my work');
  await openExample(lab, 'broadcast');
  await openDocument(lab, document);
  expect(editorOf(lab).document.text).toBe('my work');
  await openDocument(lab, { ...document, replace: true });
  expect(savedFiles().map(({ id, text }) => [id === 'course', text])).toEqual(
    expect.arrayContaining([
      [true, counterSource()],
      [false, 'my work'],
    ]),
  );
});

test('a failed test opens at its violation, and Run then repeats it with the corrected code', async () => {
  const property = 'properties: { Small: (servers) => Object.values(servers).every(({ count }) => count < 15) },';
  const lab = await labAt(0, counterSource('node.state.count += 10;', property));
  const editor = editorOf(lab);
  const onDone = vi.fn();
  const tests = { Quiet: { plan: '' }, Busy: { plan: '10ms request c1>n1 put x 1\n20ms request c2>n1 put x 1' } };
  editor.setSuite({ appliesTo: () => true, title: 'Suite', tests, onDone });
  await runTests(editor);
  const { source, results, messages, status } = editor.store.getState().tests!;
  expect([status, messages, onDone.mock.calls]).toEqual(['done', [null, expect.stringMatching(/^Small/)], [[results]]]);
  await openFailure(editor, source, results[1]!.failure!.trace!, 'A test');
  const { branch, cursor, time } = lab.store.getState();
  expect(branch.checkStates[cursor]!.violated).toMatchObject([{ property: 'Small', seq: cursor }]);
  await typeAndRun(lab, source.replace('+= 10', '+= 1'));
  expect(lab.store.getState()).toMatchObject({ cursor, time });
  expect(lab.store.getState().branch.checkStates[cursor]!.violated).toEqual([]);
  await openFailure(editor, source, results[1]!.failure!.trace!, 'Busy', cursor - 1);
  const opened = lab.store.getState();
  expect([opened.cursor, opened.provenance.testTitle]).toEqual([cursor - 1, 'Busy']);
});

test('a served file runs after every save, and a problem with it is shown until the next one', async () => {
  const { lab } = await openTab();
  const server = new EventTarget();
  const send = (update: object): boolean =>
    server.dispatchEvent(new MessageEvent('message', { data: JSON.stringify({ name: 'c.ts', ...update }) }));
  const save = async (text: string): Promise<void> => {
    send({ text });
    await vi.waitFor(
      () => expect([sourceOn(lab), editorOf(lab).store.getState().isRunning]).toEqual([text, false]),
      20_000,
    );
  };
  followServedFile(lab, server);
  await save(counterSource());
  await goTo(lab, 200);
  editorOf(lab).edit('typed in the page');
  send({ problem: 'c.ts was deleted.' });
  expect(lab.store.getState().problem?.detail).toBe('c.ts was deleted.');
  await save(counterSource('node.state.count += 2;'));
  expect([countsOn(lab), lab.store.getState().problem]).toEqual([[2, 2, 2], null]);
  expect(savedFiles()).toMatchObject([{ text: 'typed in the page' }]);
});

test('no export has the source in its name or its text', async () => {
  const { branch } = (await labAt(400)).store.getState();
  for (const format of exportNames([], branch.scenario.protocol)) {
    const { name, text } = (await exportRun([], branch, format, 'en'))!;
    expect(name).toMatch(/^own-[0-9a-f]{8}-\d+-events\./);
    expect(text).not.toContain('initialState');
  }
});

test('a run stops once its states take up 100 MB, and so does its link', async () => {
  const { lab, plugins } = await openTab();
  await typeAndRun(lab, counterSource());
  // Large states are slow in the sandbox, so they are added outside it.
  const { plugin, branch } = lab.store.getState();
  const ballast = 'x'.repeat(25_000_000);
  const step: typeof plugin.protocol.step = (...input) => {
    const [state, effects] = plugin.protocol.step(...input);
    return [{ ...(state as object), ballast }, effects];
  };
  const heavy = { ...plugin, protocol: { ...plugin.protocol, step } };
  await goTo(lab, 500);
  const trace = lab.trace();
  await lab.open(heavy, branch.scenario, null);
  for (let seq = 0; seq < trace.length; seq++) lab.step(1);
  await settled(lab);
  const { problem, cursor } = lab.store.getState();
  expect(problem).toMatchObject({ kind: 'limit', detail: expect.stringContaining('100 MB') });
  expect(cursor).toBeLessThan(trace.length);
  const { fragment } = await encodeLink(plugin, { trace, position: trace.length, checksum: null });
  await openFragment(lab, [{ ...plugins[1]!, load: async () => heavy }], `#${fragment}`);
  expect(lab.store.getState()).toMatchObject({
    cursor,
    problem: { kind: 'link', detail: expect.stringContaining('100 MB') },
  });
});
