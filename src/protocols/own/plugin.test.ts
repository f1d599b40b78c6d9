import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { exploreProtocol } from '#library/explore.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import { countedNotes } from '#model/plugin.ts';
import { traceUntil } from '#model/trace.ts';
import { executeOnObject } from '#protocols/shared/client/node/key-value.ts';
import { copiesFile, ownFile } from '#testing/own-protocols/own-files.ts';
import { keyValue, type KeyValueCommand, type KeyValueData } from './api.ts';
import { readDescription } from './description.ts';
import { ownPlugin } from './plugin.ts';

function momentsOf(plugin: OwnPlugin, plan: string, until = 1_000) {
  const { scenario } = plugin.setUp({ plan }, false);
  return { scenario, moments: [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, until), Infinity)] };
}

test('keyValue in the sandbox computes the same as the store that the lab checks against', async () => {
  const word = fc.constantFrom('x', 'y', 'constructor', '__proto__');
  const op = fc.constantFrom('get', 'put', 'append', 'cas', 'delete');
  const command = fc.record({ op, key: word, value: word, old: word, new: word }) as fc.Arbitrary<KeyValueCommand>;
  await fc.assert(
    fc.property(fc.array(command), (commands) => {
      let data: KeyValueData = {};
      for (const one of commands) {
        const actual = keyValue.execute(data, one);
        expect(JSON.stringify(actual)).toBe(JSON.stringify(executeOnObject(data, one)));
        [data] = actual;
      }
    }),
  );
});

describe('a malformed answer from the sandbox crashes only that server', () => {
  const names = { fields: [], messages: ['Ping'], timers: ['go'], properties: [], rules: [], scenarios: [] };
  const flags = { hasClients: true, hasLeaders: false, hasSpec: false };
  const description = readDescription(
    JSON.stringify({ settings: { name: 'Test' }, application: null, ...names, ...flags }),
  );
  const answer = (effect: string, summary = '[null,{},false]'): string => `{}\n[${summary},[${effect}]]`;

  test.each([
    '',
    '{}\nnot JSON',
    `[]${answer('').slice(2)}`,
    answer('', '["yes",{},false]'),
    answer('', '[null,{"badges":[{}]},false]'),
    answer('["exit"]'),
    answer('["send","c1",{"type":"Ping"}]'),
    answer('["send","n2",{"type":"ClientRequest"}]'),
    answer('["reply","c1",{"status":"expired","seq":1}]'),
    answer('["reply","c1",{"status":"redirect","seq":1,"leader":"n9"}]'),
    answer('["setTimer","other",1,2]'),
    answer('["setTimer","go",2,1]'),
    answer('["persist",0]'),
    answer('["decide",-1,0]'),
  ])('%j', (text) => {
    const plugin = ownPlugin(
      'own:',
      description,
      (_, input) => (input.includes('"id":"n1"') ? text : answer('')),
      true,
    );
    const { nodes } = momentsOf(plugin, '').moments.at(-1)!.world;
    expect([nodes['n1']!.status, nodes['n1']!.error, nodes['n2']!.status]).toEqual(['down', expect.any(String), 'up']);
  });
});

/** n1 leads, copies each request to the others, and commits it when one of them has it. */
const REPLICATED = `import { keyValue, protocol } from 'consensus-lab';
export default protocol({
  name: '<b>Log</b>', application: keyValue, persistent: ['log'],
  initialState: () => ({ view: 1, log: [], commitIndex: 0 }),
  leads: ({ id, state }) => (id === 'n1' ? state.view : null),
  display: () => ({ badges: ['<img src=x>'] }),
  start(node) { if (node.id === 'n1') node.setTimer('beat', 50); },
  timers: { beat(node) { node.send(node.others, { type: 'Alive' }); node.setTimer('beat', 50); } },
  request(node, request) {
    if (node.id !== 'n1') return node.redirect(request, 'n1');
    node.state.log.push({ term: 1, request }); node.persist();
    node.send(node.others, { type: 'Copy', view: 1, request });
  },
  messages: {
    Alive(node, _, from) { node.send(from, { type: 'Here' }); },
    Here() {},
    Copy(node, { request }, from) { node.state.log.push({ term: 1, request }); node.send(from, { type: 'Copied', ok: true }); },
    Copied(node) {
      const entry = node.state.log[node.state.commitIndex];
      if (entry) { node.decide(++node.state.commitIndex, entry.request); node.reply(entry.request); }
    },
  },
});`;
const PLAN = '110ms request c2 put x 1\n400ms crash n1';

test(
  'the rounds of a protocol are narrated without any declaration, and leave out its heartbeats',
  { tags: 'slow' },
  async () => {
    const plugin = await loadOwnPlugin(REPLICATED);
    const { scenario, moments } = momentsOf(plugin, PLAN);
    const { rounds } = await tellRun(plugin, traceUntil(scenario, [], moments.length - 1), 'en');
    expect(rounds.map(({ name, text }) => `${name}: ${text}`)).toMatchInlineSnapshot(`
    [
      "Request: n2 receives c2’s request “put x 1” and redirects c2 to n1.",
      "Request: n1 receives c2’s request “put x 1”, updates log and sends Copy (put x 1) to the other servers.",
      "Copy: n2 and n3 receive Copy (put x 1) from n1, update log and respond with Copied (ok).",
      "Copied: n1 receives Copied (ok) from n3, decides “put x 1” for slot 1 and sends a reply to c2.",
      "Reply: c2 learns that its write x = 1 succeeded.",
      "Crash: n1, the leader, crashes.",
    ]
  `);
  },
);

test('messages get words and kinds, and a field named log is drawn as a log', async () => {
  const plugin = await loadOwnPlugin(REPLICATED);
  const { moments } = momentsOf(plugin, PLAN, 300);
  const [view, stage] = [plugin.views.en, (await plugin.stageView!()).en];
  const sent = moments.flatMap(({ effects }) => effects.flatMap((one) => (one.type === 'send' ? [one.message] : [])));
  const looks = sent.map((message) =>
    `${view.message(message).type} ${view.message(message).kind} ${stage.message(message)?.text}`.trim(),
  );
  expect([...new Set(looks)].filter((look) => !look.startsWith('Client')).toSorted()).toEqual([
    'Alive heartbeat Alive',
    'Copied reply ok',
    'Copy request x = 1',
    'Here heartbeatReply Here',
  ]);
  const last = moments.at(-1)!;
  const cells = (state: string) => ({ cells: [{ index: 1, epoch: 1, label: 'x = 1', state }] });
  expect(view.panels(last, null)).toMatchObject([
    { type: 'logs', rows: [cells('committed'), cells('local'), cells('local')] },
    { type: 'table', columns: ['', 'n1', 'n2', 'n3'] },
  ]);
  expect([plugin.strings.en.name, plugin.strings.en.epoch]).toEqual(['<b>Log</b>', 'view']);
  expect(stage.server(last.world.nodes['n1']!, 'n1', {}).values).toEqual([{ text: '<img src=x>', state: 'plain' }]);
});

test('a server that crashes before it has persisted anything keeps its row in the logs', async () => {
  const plugin = await loadOwnPlugin(REPLICATED);
  const last = momentsOf(plugin, `1ms crash n3\n${PLAN}`, 300).moments.at(-1)!;
  expect(plugin.views.en.panels(last, null)[0]).toMatchObject({
    rows: [{ node: 'n1' }, { node: 'n2' }, { node: 'n3', tone: 'down', cells: [] }],
  });
});

test('coverage counts the file’s handlers, and not the notes of the lab’s clients', async () => {
  expect(countedNotes(await loadOwnPlugin(REPLICATED)).join(' ')).toBe(
    'request messages.Alive messages.Here messages.Copy messages.Copied timers.beat',
  );
});

test('scenarios get distinct ids, whatever their titles are', async () => {
  const { scenarios } = await loadOwnPlugin(
    ownFile(
      "scenarios: { 'A run!': { plan: '' }, 'a run': { plan: '' }, '?': { plan: '' }, constructor: { plan: '' } },",
    ),
  );
  expect(scenarios.map(({ id }) => id)).toEqual(['a-run', 'a-run-2', 'scenario', 'constructor-2']);
});

test(
  'only model checking has the property LinearizableReplies, and it finds a stale read',
  { tags: 'slow' },
  async () => {
    const plugin = await loadOwnPlugin(copiesFile());
    expect(plugin.properties.map(({ name }) => name)).toEqual(['Agreement', 'NoFlood']);
    expect(plugin.protocol.settings.map(({ key }) => key)).toEqual([
      'retryAfter',
      'giveUpAfter',
      'standardBuiltIns',
      'patientClients',
    ]);
    expect((await exploreProtocol(plugin, {})).violation).toMatch(/^LinearizableReplies: No order of the operations/);
    expect(await exploreProtocol(await loadOwnPlugin(copiesFile('servers: 1,')), {})).toMatchObject({
      ok: true,
      complete: true,
    });
  },
);
