/** @module-tag slow */
import { expect, test } from 'vitest';
import { playOn } from '#app/run/simulate.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { firstBranch } from '#app/run/branch.ts';
import { assemble } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const ELECTION = '0s fire n1 election';
const LONG_PAUSE = [ELECTION, '2s pause n2,n3', '60s request c1>n1 put x 2', '67s resume n2,n3'];

const UNBOUNDED = ['bounded-buffers'];

async function runFile(uncorrected: readonly string[], plan: readonly string[], flags = '', more = {}) {
  const settings = { electionTimeout: 1000, ...more };
  const file = { consensusLab: 16, protocol: 'raft', uncorrected, plan, settings };
  const files = { 'a.json': JSON.stringify(file) };
  const { out, err } = await commandLine(`run a.json --json ${flags}`, { plugins, files });
  return { ...JSON.parse(out), err };
}

test('the majority keeps writing during a long pause, and one round reports the full buffer', async () => {
  const { operations, rounds, messageLimit, nodes, err } = await runFile([], LONG_PAUSE, '--rounds');
  expect([operations[0].outcome, err]).toEqual(['ok', '']);
  expect(nodes.n2.log).toEqual(nodes.n1.log);
  expect(messageLimit.text).toMatch(/^The buffer for the paused (n[23]) is full, .* further messages to \1\.$/);
  expect(rounds.filter((round: object) => JSON.stringify(round).includes('buffer'))).toMatchObject([messageLimit]);
});

test('the full buffer of a held link is named by its ends', async () => {
  const { messageLimit } = await runFile([], [ELECTION, '100ms hold n1>n2'], '--until 600ms', { heartbeat: 1 });
  expect(messageLimit.text).toContain('The buffer for the link from n1 to n2 is full');
});

test('an older run that fails in a full network is offered the current code', async () => {
  const { operations, messageLimit, err } = await runFile(UNBOUNDED, LONG_PAUSE);
  expect(operations[0].outcome).not.toBe('ok');
  expect(messageLimit.text).toContain('at its limit of 2,000 in flight');
  expect(err).toContain('To run the current code');
});

test('an older run that never fills the network gets no warning', async () => {
  const plan = ['1s pause n1,n2,n3', '2s request c1>n1 put x 1'];
  // Beside the raised election timeout, a client's timeout at its default would get a warning of its own.
  const { operations, err } = await runFile(UNBOUNDED, plan, '--until 20s', { giveUpAfter: 6_000 });
  expect([operations[0].outcome, err]).toEqual(['fail', '']);
});

test.each([
  ['goes to a full buffer if a long timeout follows it', 'hold n1>n2', 'Message limit'],
  ['does not go to a full buffer if nothing follows it', 'pause n2', undefined],
])('Next round %s', async (_, fault, name) => {
  const plan = [ELECTION, '50ms clock n2 rate 0.1', `200ms ${fault}`];
  const { scenario } = assemble(raft, { servers: 3, plan, settings: { electionTimeout: 1000, heartbeat: 20 } });
  const branch = playOn(firstBranch(raft, scenario), 7_000);
  const reading = await readingOf(branch, 'en');
  expect(reading.after(branch, branch.moments.length - 1)?.name).toBe(name);
});
