/** Tests the view with scripted output, so no programs are needed. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import { apply } from '#kernel/kernel.ts';
import type { Panel } from '#model/panels/panels.ts';
import { parse } from '#model/text.ts';
import { DEFAULT_NETWORK } from '#model/trace.ts';
import plugin from '#protocols/attached/index.ts';
import { SERVICE_IDS } from '#protocols/attached/node/names.ts';

const view = plugin.views.en;

function after(lines: readonly string[], programs = 3): Branch {
  const servers = [...Array.from({ length: programs }, (_, index) => `n${index}`), ...SERVICE_IDS];
  const config = Object.fromEntries(plugin.protocol.settings.map(({ key, value }) => [key, value]));
  const rest = { clients: ['c1'], off: [], seed: 1, network: DEFAULT_NETWORK, disks: {}, plan: [] };
  const scenario = { protocol: 'attached', servers, config, ...rest };
  const branch = firstBranch(plugin, scenario);
  for (const line of [...[...servers, 'c1'].map((node) => `restart ${node}`), ...lines])
    extend(branch, apply(plugin.protocol, scenario, branch.moments.at(-1)!.world, parse(line), 0));
  return branch;
}

const send = (from: string, dest: string, body: object = { type: 'tell' }, repeats?: string) =>
  `say ${from} ${JSON.stringify({ dest, body, repeats })}`;

function panel<T extends Panel['type']>({ moments, checkStates }: Branch, id: string, _type: T) {
  const panels = view.panels(moments.at(-1)!, checkStates.at(-1)!.observed);
  return panels.find((other) => other.id === id) as Extract<Panel, { type: T }> | undefined;
}

const rows = (branch: Branch, id: string) =>
  panel(branch, id, 'table')?.rows.map(({ cells }) =>
    cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)).join(' | '),
  );

const output = (branch: Branch) => panel(branch, 'output', 'output')!.sources[0]!.lines.map(({ text }) => text);

test('a service appears once it is used, with its Maelstrom name and only the links that were used', () => {
  expect(clusterOf(after([send('n0', 'n1')])).servers).toEqual(['n0', 'n1', 'n2']);
  const branch = after([send('n1', 'seq-kv')]);
  const { servers, drawsLink } = clusterOf(branch);
  expect(servers).toEqual(['n0', 'n1', 'n2', 'seqkv']);
  expect(servers.slice(0, 3).map((node) => drawsLink!(node, 'seqkv', {}))).toEqual([false, true, false]);
  expect(view.node(branch.moments.at(-1)!.world.nodes['seqkv']!, 'seqkv').label).toBe('seq-kv');
  expect(clusterOf(after(['request c1>linkv read'])).servers).toContain('linkv');
});

test('with 25 programs, only used links are drawn, or none if there are too many, but cut links are always drawn', () => {
  const drawn = (branch: Branch) => {
    const { drawsLink } = clusterOf(branch);
    return ['n1', 'n2', 'n3'].filter((node) => drawsLink!('n0', node, branch.moments.at(-1)!.world.links));
  };
  expect(drawn(after([send('n1', 'n0'), 'cut n0>n3'], 25))).toEqual(['n1', 'n3']);
  const many = Array.from({ length: 100 }, (_, at) => send(`n${at % 5}`, `n${5 + Math.floor(at / 5)}`));
  expect(drawn(after([send('n1', 'n0'), 'cut n0>n3', ...many], 25))).toEqual(['n3']);
});

test('standard error and message counts are kept after the process exits', () => {
  const died = [send('n0', 'n1'), 'say n0 # Traceback', 'say n0 ! exit code 1', 'crash n0'];
  expect(rows(after(died), 'processes')![0]).toBe('n0 | exited with code 1 | 0 | 1 | 1');
  const again = after([...died, 'restart n0', send('n0', 'n1'), send('n0', 'n7'), 'crash n0']);
  expect(rows(again, 'processes')![0]).toBe('n0 | killed | 0 | 2 | 2');
  expect(output(again)).toEqual([
    'Traceback',
    'The process exited with code 1.',
    'A new process was started.',
    'A message was not sent: there is no node “n7”.',
    'The process was killed.',
  ]);
});

test('only the end of a long log is kept', () => {
  const lines = output(after(Array.from({ length: 100 }, (_, at) => `say n0 # line ${at}`)));
  expect([lines.length, lines.at(-1)]).toEqual([60, 'line 99']);
});

test('state lines become a table that shows changes, and invalid ones stay in the log', () => {
  const lines = [
    'say n0 # # state {"term":1,"role":"a"}',
    'say n0 # # state {"term":2,"role":"a"}',
    'say n1 # state {"log":[1]}',
    'say n0 # # state {oops',
  ];
  expect(rows(after(lines), 'state')).toEqual(['n0 | 2 (was 1) | "a" | –', 'n1 | – | – | [1]']);
  expect(output(after(lines))).toEqual(['# state {oops']);
  expect(rows(after([...lines, 'crash n0', 'restart n0']), 'state')).toEqual(['n1 | [1]']);
});

test('a message shows its body as written, and a repetition is marked', () => {
  const line = 'say n0 {"dest":"n1","body":{"type":"tell","id":12345678901234567890}}';
  const { packets } = after([line, send('n0', 'n1', { type: 'tell', n: 1 }, 'n0>n1#1')]).moments.at(-1)!.world;
  const [first, second] = packets.map(({ message }) => view.message(message));
  expect(first).toMatchObject({
    label: expect.stringMatching(/^tell/),
    fields: [{ value: '"tell"' }, { value: '12345678901234567890' }],
  });
  expect(second).toMatchObject({ label: 'again: tell 1' });
});

test('any program output can be shown, truncated to a limited length', { tags: 'slow' }, async () => {
  const body = fc.dictionary(
    fc.constantFrom('type', 'in_reply_to', '__proto__', 'x'),
    fc.oneof(fc.jsonValue(), fc.constant('y'.repeat(20_000))),
  );
  await fc.assert(
    fc.property(body, (fields) => {
      const branch = after([`say n0 # state ${JSON.stringify(fields)}`, send('n0', 'n1', fields)]);
      const [was, moment] = branch.moments.slice(-2);
      const { label, type } = view.message(moment!.world.packets[0]!.message);
      const texts = [label, type, view.event!(moment!, was!.world)!.code!, ...rows(branch, 'state')!];
      expect(Math.max(...texts.map(({ length }) => length))).toBeLessThan(600);
    }),
    { numRuns: 50 },
  );
});
