/** @module-tag slow */
import { expect, test } from 'vitest';
import { handlersIn } from '#app/own/editor/handlers-run.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { tellOwnRun } from '#testing/own-protocols/own-runs.ts';

const ONE_REQUEST = '10ms request c1>n1 go';

/** On a request, a server pings the others. The other parts are added to its handlers and fields. */
async function tellPings({ request = '', ping = '', pong = '', label = '', fields = '', plan = ONE_REQUEST }) {
  const plugin = await loadOwnPlugin(
    ownFile(`application: { commands: ['go'] }, ${fields}
      request(node, request) { ${request}; node.send(node.others, { type: 'Ping' }, ${label}); },
      messages: {
        Ping(node, message, from) { node.state.data = message; node.send(from, { type: 'Pong' }); ${ping} },
        Pong(node, _, from) { node.state.data[from] = true; ${pong} },
      },`),
  );
  return tellOwnRun(plugin, plugin.setUp({ plan, until: 280 }, false));
}

test.each([
  ["'{node} {answers|answer} {from}.', { from }", 'n2 and n3 answer n1.'],
  ["'Now {it is|they are} awake'", 'Now they are awake.'],
  ["'{node} has {list} and {empty}.', { list: [1, 2, 3], empty: [] }", 'n2 has 1, 2 and 3 and none.'],
  ['`${node.id} keeps {a} and {constructor}.`', 'n3 keeps {a} and {constructor}.'],
  ["'It says {text}.', { text: '{node} $& {a|b}' }", 'It says {node} $& {a|b}.'],
])('explain(%s) reads “%s”', async (call, sentence) => {
  expect((await tellPings({ ping: `node.explain(${call})` })).texts[1]).toContain(sentence);
});

test('a title names the round, and null leaves a step out', async () => {
  const request = "node.explain(null); node.explain('{node} takes {request}.', { request, title: 'Start' })";
  const { told } = await tellPings({ request, ping: 'node.explain(null)' });
  expect(told.rounds).toMatchObject([{ name: 'Start', text: 'n1 takes “go”.' }]);
});

test('the same sentence appears again for another request', async () => {
  const { texts } = await tellPings({ request: "node.explain('Go.')", plan: `${ONE_REQUEST}\n150ms request c2>n1 go` });
  expect(texts.filter((text) => text === 'Go.')).toHaveLength(2);
});

test('concurrent steps without a sentence are all told', async () => {
  const request = 'node.reply(request)';
  const { texts } = await tellPings({ request, plan: `${ONE_REQUEST}\n10ms request c2>n2 go` });
  expect(texts[0]).toMatch(/n1 receives c1’s request.*n2 receives c2’s request/);
});

test('a message shows its label or else its type, and its receiver sees neither', async () => {
  const { labels, texts } = await tellPings({ label: "'hello'", ping: "node.explain('{message}', { message })" });
  expect(labels.slice(1)).toEqual(['hello', 'hello', 'Pong', 'Pong']);
  expect(texts[1]).toBe('{}.');
});

const COUNT = 'node.quorum([node.id, node.id, ...Object.keys(node.state.data)], 3)';

test('a quorum is counted in the rounds, and on the stage until it is complete', async () => {
  const { told, shown } = await tellPings({ request: COUNT, pong: COUNT });
  expect(told.rounds.map(({ quorum }) => quorum?.have)).toEqual([1, undefined, 3]);
  expect(shown('n1', told.rounds[1]!.to).counter).toMatchObject({ nodes: ['n1'], need: 3, of: 3 });
  expect(shown('n1').counter).toBeUndefined();
});

test('a restart clears the count, and each round names the handlers that ran', async () => {
  const { told, branch, shown } = await tellPings({
    request: COUNT,
    plan: `${ONE_REQUEST}\n100ms crash n1\n150ms restart n1`,
  });
  expect(shown('n1').counter).toBeUndefined();
  expect(told.rounds.map((round) => handlersIn(branch, round))).toEqual([
    ['request'],
    ['messages.Ping'],
    [],
    ['start'],
  ]);
});

test.each([
  ['node.explain(7)', 'explain needs a sentence'],
  ["node.explain('Vote', 'n1 votes.')", 'explain needs a sentence'],
  ['node.quorum(2)', 'quorum needs a list'],
  ['node.quorum([], 4)', 'quorum needs a list'],
  ["node.quorum(['c1'])", 'There is no server c1'],
])('%s is reported with its line', async (request, message) => {
  const { branch } = await tellPings({ request });
  expect(branch.moments.at(-1)!.world.nodes['n1']!.error).toMatch(new RegExp(`${message}.*line 5`));
});

test.each([
  ['', [null, null, null]],
  ["layout: 'chain',", ['n2', 'n3', null]],
  ["layout: 'ring',", ['n2', 'n3', 'n1']],
  ["layout: 'chain', controller: 'n2',", ['n3', null, null]],
  ["layout: 'ring', display: ({ id }) => ({ next: { n1: 'n3', n2: null }[id] }),", ['n3', null, 'n1']],
])('with the fields “%s”, the servers are linked to %j', async (fields, links) => {
  const { shown } = await tellPings({ fields });
  expect(['n1', 'n2', 'n3'].map((id) => shown(id).next)).toEqual(links);
});

test.each([
  ["layout: 'star',", 'layout must be one of: chain, ring'],
  ["controller: 'n4',", 'controller must be one of: n1, n2, n3'],
  ["fifo: 'yes',", 'fifo must be true or false'],
  ['eventually: () => true,', 'eventually must be an object'],
  ['properties: { A() {} }, eventually: { A() {} },', 'eventually.A is also in properties'],
])('%s is refused', async (fields, message) => {
  await expect(loadOwnPlugin(ownFile(fields))).rejects.toThrow(message);
});
