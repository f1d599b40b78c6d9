/** A plan line is read in full and does what it says, or it is refused with the corrected line. */
import { expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { print, printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import { readFile } from './file.ts';
import { assemble, type ScenarioParts } from './scenario.ts';
import { explain } from './strings/strings.ts';

function read(plan: string, parts: ScenarioParts = {}): string {
  const { scenario, loadErrors } = assemble(raft, { ...parts, plan: plan.split('\n') });
  return loadErrors.length > 0 ? explain(loadErrors[0]!, 'en') : printPlan(scenario.plan);
}

test.each([
  ['crash n1 n2 n3', 'crash n1,n2,n3'],
  ['kill n1, n2 and n3 # a majority', 'crash n1,n2,n3'],
  ['crash n1 n2 lose 3', 'crash n1,n2 lose 3'],
  ['pause the primary and n2', 'pause leader,n2'],
  ['restart n1 n2 from disk', 'restart n1,n2'],
  ['restart n1 n2 empty', 'restart n1,n2 empty'],
  ['clock n1 n2 rate 2', 'clock n1,n2 rate 2'],
  ['isolate n1 n2', 'partition n1 | n2 | n3,n4,n5,c1 keeping cuts'],
  ['partition n1 n2 | n3 n4', 'partition n1,n2 | n3,n4'],
  ['cut n1-n2 n1>n3', 'cut n1-n2,n1>n3'],
  ['cut n1-n2 both ways', 'cut n1-n2'],
  ['slow n1-n2 n1-n3 50ms', 'slow n1-n2,n1-n3 50ms'],
])('“%s” is read as “%s”', (line, meant) => {
  expect(read(`1s ${line}`)).toBe(`1000ms ${meant}`);
});

test('a list may have the names that the user gave the servers', () => {
  expect(read('1s crash alice bob', { servers: ['alice', 'bob', 'carol'] })).toBe('1000ms crash alice,bob');
  expect(read('1s crash n1 n9')).toContain('n9');
});

test.each([
  ['latency 500ms n1-n2', '1000ms slow n1-n2 500ms'],
  ['loss 10% on n1>n2', '1000ms lossy n1>n2 10%'],
  ['crash leader for 500ms', '1000ms crash leader', '1500ms restart crashed'],
  ['kill n1 n2 for 2s', '1000ms crash n1,n2', '3000ms restart n1,n2'],
  ['pause n2 until 4s', '1000ms pause n2', '4000ms resume n2'],
  ['isolate n2 for 1s', '1000ms isolate n2', '2000ms reconnect n2'],
  ['isolate leader for 1s', '1000ms isolate leader', '2000ms heal'],
  ['partition n1 | n2 for 1s', '1000ms partition n1 | n2', '2000ms heal'],
  ['crash n1 then 2s restart n1', '1000ms crash n1', '2s restart n1'],
  ['crash n1 now', '1000ms crash n1'],
  ['crash n1 cut 3', '1000ms crash n1'],
  ['clock n1 rate 2 rate 3', '1000ms clock n1 rate 2'],
  ['heal n1', '1000ms reconnect n1'],
  ['reorder false', '1000ms reorder off'],
  ['client c2 at n1 please', '1000ms client c2 at n1'],
  ['write x=1, y=2 on n1', '1s write x=1 on n1', '1s write y=2 on n1'],
  ['write x=1, y=2', '1s write x=1', '1s write y=2'],
  ['read x, y', '1s read x', '1s read y'],
])('“%s” is refused with lines that are valid', (line, ...corrected) => {
  expect(read(`1s ${line}`).match(/(?<=“).*?(?=”)/g)).toEqual(corrected);
  expect(read(corrected.join('\n'))).toMatch(/^1000ms /);
});

test('the error quotes the words that were not read', () => {
  expect(read('1s crash n1 softly lose 3')).toContain("'softly' is not part of this action");
  expect(read('1s request c1>n1>n2 get x')).toContain("'n1>n2' is not a node");
  expect(read('1s crash leader,leader')).toContain('write “crash leader,follower”');
});

test('an operator’s command is read in full too', () => {
  const { loadErrors } = assemble(redisLock, { plan: ['1s request n2 promote n3'] });
  expect(explain(loadErrors[0]!, 'en')).toContain('write “1000ms request n2 promote”');
});

/** The plan's events from 1 s on. n1 is the leader. */
function actionsOf(plan: string, parts: ScenarioParts = {}): string {
  const { scenario, loadErrors } = assemble(raft, { ...parts, plan: `0s fire n1 election; ${plan}`.split('; ') });
  expect(loadErrors).toEqual([]);
  const moments = [...play(raft.protocol, scenario, clockSchedulerUntil(scenario, 1_001), 2_000)];
  return moments
    .filter(({ choice, world }) => world.now >= 1_000 && choice!.type !== 'deliver' && choice!.type !== 'fire')
    .map(({ choice, refused }) => print(choice!) + (refused === null ? '' : ' (refused)'))
    .join('; ');
}

test.each([
  ['1s crash follower,follower', 'crash n2; crash n3'],
  ['1s kill replica, backup', 'crash n2; crash n3'],
  ['1s pause follower,n2', 'pause n3; pause n2'],
  ['1s crash n2 n3 n4 follower follower', 'crash n2; crash n3; crash n4; crash n5; crash follower (refused)'],
  ['900ms crash n2,n3; 1s restart crashed,crashed', 'restart n2; restart n3'],
  ['1s clock follower,follower rate 2', 'clock n2 rate 2; clock n3 rate 2'],
  ['1s isolate follower,follower', 'partition n2 | n3 | n1,n4,n5,c1'],
  ['1s isolate follower,n2', 'partition n3 | n2 | n1,n4,n5,c1'],
  ['1s partition leader,follower | follower,follower,follower', 'partition n1,n2 | n3,n4,n5'],
  ['1s isolate follower; 1s isolate follower', 'partition n2 | n1,n3,n4,n5,c1; partition n3 | n1,n4,n5,c1'],
  ['1s cut follower-follower', 'cut n2-n3'],
  ['1s cut leader-follower,leader-follower', 'cut n1-n2,n1-n3'],
  ['1s cut leader>follower,leader>follower', 'cut n1>n2,n1>n3'],
  ['1s crash follower.first,follower.first', 'crash n2'],
])('the roles in “%s” run as “%s”, also after the plan is saved', (plan, actions) => {
  expect(actionsOf(plan)).toBe(actions);
  const saved = printPlan(assemble(raft, { plan: plan.split('; ') }).scenario.plan);
  expect(actionsOf(saved.replaceAll('\n', '; '))).toBe(actions);
});

test.each([
  ['1s write x = 1 on n1', 1, 'request c1>n1 put x 1'],
  ['990ms isolate leader; 1s write x = 1 on leader', 1, 'client c1 at n1; request c1>n1 put x 1'],
  ['990ms isolate n1; 1s read x from n1; 5s request c2 get x', 2, 'client c3 at n1; request c3>n1 get x'],
  ['990ms cut c1-n1; 1s write x = 1 on n1', 2, 'request c2>n1 put x 1'],
  ['990ms crash c1; 1s write x = 1 on n1', 2, 'request c2>n1 put x 1'],
  ['990ms cut n1>c1; 1s write x = 1 on n1', 2, 'request c1>n1 put x 1'],
  ['990ms isolate n1; 1s request c1>n1 put x 1', 2, 'request c1>n1 put x 1'],
])('“%s” with %i clients runs as “%s”', (plan, clients, actions) => {
  expect(actionsOf(plan, { clients })).toBe(actions);
});

test('a scenario file with an invalid line is kept whole for the dialog', async () => {
  const plan = ['0s crash b', '1s crash a for 1s', '3s heal'];
  const file = { consensusLab: 12, protocol: 'raft', about: 'Mine', servers: ['a', 'b', 'c'], seed: 3, plan };
  const opened = await readFile(plugins, JSON.stringify(file));
  expect(opened).toMatchObject({
    loadError: { kind: 'bad-plan', line: 2 },
    shared: { about: 'Mine' },
    draft: { plan: plan.join('\n'), file: { scenario: { servers: file.servers, seed: 3 } } },
  });
});
