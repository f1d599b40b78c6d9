/** @module-tag slow */
import { expect, test } from 'vitest';
import { copiesFile, ownFile, STALE_READ, storeFile } from '#testing/own-protocols/own-files.ts';
import { BadInput, fuzz, link, loadProtocol, replay, run, shrink, verify } from './index.ts';

test('a loaded protocol works in place of a name, and its runs can be shared and shrunk', async () => {
  const store = await loadProtocol(storeFile());
  expect(run(store, { plan: STALE_READ })).toMatchObject({
    ok: true,
    servers: { n1: { data: { x: '1' } }, n3: { n: 0 } },
  });
  const { trace, violation } = run(store, { plan: `10ms crash n3\n${STALE_READ}`, off: ['one-copy'] });
  expect((await replay(await link(trace))).violation).toBe(violation);
  expect((await shrink(trace)).steps).toHaveLength(2);
  expect(await fuzz(store, { runs: 6, off: ['one-copy'] })).toMatchObject({
    ok: false,
    properties: { linearizability: 'violated' },
  });
});

test('line endings and a byte order mark do not change a protocol’s id', async () => {
  const saved = await loadProtocol(`\uFEFF${storeFile().replaceAll('\n', '\r\n')}`);
  expect(saved.id).toBe((await loadProtocol(storeFile())).id);
});

test('mistakes are reported as BadInput', async () => {
  await expect(loadProtocol(ownFile('servrs: 2,'))).rejects.toEqual(
    new BadInput('loadProtocol: servrs is not a known field; did you mean servers? (line 4, column 1)'),
  );
  await expect(loadProtocol('./raft.ts')).rejects.toThrow('pass the text of the protocol’s file');
  expect(() => run({ id: '', name: '', source: storeFile() })).toThrow('this is not a loaded protocol');
  const store = await loadProtocol(storeFile());
  await expect(verify(store, { One: { plan: '', expect: 'leads and' } })).rejects.toThrow(
    "verify: In 'One', the goal is not valid",
  );
  expect(await verify(store, { One: { plan: 'soon' }, Two: { plan: '' } })).toMatchObject({ passed: 1, failed: 1 });
  await expect(verify(store, 'raft-9')).rejects.toThrow('one of: raft-1, raft-2');
});

test('verify takes the text of a file of tests', async () => {
  const text = `export default { Stale: { plan: ${JSON.stringify(STALE_READ)} } };`;
  const result = await verify(await loadProtocol(copiesFile()), text);
  expect(result).toMatchObject({ failed: 1, violated: ['linearizability'] });
});

test('verify reports each test from its thread, and stops a built-in function that does not return', async () => {
  const stuck = 'if (node.servers.length === 5) { [].indexOf.call({ length: 2 ** 50 }, 2); }';
  const protocol = await loadProtocol(copiesFile(`start(node) { ${stuck} },`));
  const result = await verify(protocol, {
    Stale: { plan: STALE_READ, hint: 'Copy it.' },
    Five: { plan: '', servers: 5 },
    Last: { plan: '' },
  });
  expect(result).toMatchObject({ protocol: protocol.id, ok: false, failed: 3, violated: ['linearizability'] });
  expect(result.tests).toMatchObject([
    { reason: 'violation', hint: 'Copy it.', link: expect.stringMatching(/^#s=/) },
    { reason: 'stopped', message: expect.stringContaining('more than 4 seconds'), link: null },
    { reason: 'stopped', message: expect.stringContaining('was not run') },
  ]);
});

test('a test’s plan reconnects two isolated servers to the one that was left alone', async () => {
  const rollCall = await loadProtocol(`import { protocol } from 'consensus-lab';
    export default protocol({
      name: 'Roll call',
      servers: 3,
      initialState: () => ({ heard: [] }),
      start: (node) => node.setTimer('call', 300),
      timers: {
        call(node) {
          node.send(node.others, { type: 'Here' });
          node.setTimer('call', 300);
        },
      },
      messages: {
        Here(node, _, from) {
          if (!node.state.heard.includes(from)) node.state.heard.push(from);
          if (node.state.heard.length === 2) node.decide(1, 'all');
        },
      },
    });`);
  const plan = '10ms isolate n1; 20ms isolate n2; 1s reconnect n1; 1100ms reconnect n2';
  expect(await verify(rollCall, { Both: { plan, expect: 'decides' } })).toMatchObject({ passed: 1, failed: 0 });
});
