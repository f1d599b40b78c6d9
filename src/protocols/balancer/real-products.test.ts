/** Replays what was measured on real nginx and HAProxy: each row's configuration is parsed and run on the real nodes. */
import { readdirSync, readFileSync } from 'node:fs';
import { readConfig } from '#balancing/config/read.ts';
import { balancerSettings } from '#balancing/settings.ts';
import type { Moment } from '#model/world.ts';
import { isMarkedDown } from '#protocols/shared/proxy/node/status.ts';
import { CLOSED, httpStatusOf } from '#protocols/shared/proxy/node/wire.ts';
import { balancerIn } from '#protocols/shared/proxy/verify/observer.ts';
import { configOfRow } from '#testing/real-systems/balancer-picks.ts';
import { BalancerRun, balancerScenario } from '#testing/subjects/balancer-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { mainConfig } from './node/settings.ts';
import type { Message } from './node/state.ts';

type Row = { readonly [column: string]: string };

function rowsOf(path: string): readonly Row[] {
  const lines = readFileSync(new URL(path, import.meta.url), 'utf8').split('\n');
  const [header, ...rows] = lines.filter((line) => /^[^#]/.test(line)).map((line) => line.split('\t'));
  return rows.map((cells) => Object.fromEntries(header!.map((name, at) => [name, cells[at]!])));
}

function fileOf(program: string, lines: string, location: string): string {
  if (program === 'haproxy') return configOfRow(program, `mode http; ${lines}`);
  const [upstream, more] = [configOfRow('nginx', lines), location === '-' ? '' : `${location};`];
  return program === 'stream'
    ? `stream { ${upstream} server { proxy_pass u; ${more} } }`
    : `${upstream}\nserver { location / { proxy_pass http://u; ${more} } }`;
}

function start(program: string, lines: string, location = '-'): BalancerRun {
  const { pool } = readConfig(fileOf(program, lines, location)).pools[0]!;
  const config = { ...balancerSettings(pool), serviceTime: 0, clientTimeout: 600_000 };
  return new BalancerRun(balancerScenario(config));
}

const nodeOf = (letter: string) => `s${'abcde'.indexOf(letter) + 1}`;
const letterOf = (node: string) => 'abcde'[Number(node.slice(1)) - 1]!;
const SETTLE_MS = 10;

/** Sends one request. Returns its word in the notation of the files, and how long it took if it ended. */
function send(run: BalancerRun, program: string, verb: string): readonly [word: string, took: number | null] {
  const [picks, retries, begun] = [run.picks().length, run.notes('retries-request').length, run.now];
  const read: string[] = [];
  let status = null as number | null;
  const watch = ({ packet, node, world }: Moment): boolean => {
    const message = packet?.message as Message | undefined;
    if (message?.type === 'Response' && node === 'c1') status = httpStatusOf(message);
    if (message?.type !== 'Request' || !node?.startsWith('s')) return status !== null;
    read.push(node);
    if (verb === 'hold') run.act(`hold ${world.packets.at(-1)!.id}`);
    return false;
  };
  run.act(`request c1 ${verb === 'post' ? 'post' : 'get'} /k0 from 127.0.0.1`);
  run.runUntil(begun + (verb === 'hold' ? 250 : 100_000), watch);
  const full = run.notes('rejects-request').flatMap(({ server, time }) => (time > begun ? (server ?? []) : []));
  const picked = [...run.picks().slice(picks), ...full];
  const servers = (program === 'nginx' ? picked : read.length > 0 ? read : picked.slice(-1)).map(letterOf).join('');
  if (status === null) return [servers || 'queued', null];
  const count = program === 'nginx' ? 0 : run.notes('retries-request').length - retries;
  return [`${servers}${status === 200 ? '' : `!${status}`}${count > 0 ? `/${count}` : ''}`, run.now - begun];
}

function setBehaviour(run: BalancerRun, node: string, behaviour: string): void {
  if (behaviour === 'refuse') return run.act(`crash ${node}`);
  if (run.world.nodes[node]!.status === 'down') run.act(`restart ${node}`);
  run.act(`request ${node} fail ${behaviour === 'ok' ? 'off' : `100% ${behaviour === 'close' ? 'reset' : behaviour}`}`);
}

function change(run: BalancerRun, [verb = '', object = '', amount]: readonly string[]): void {
  if (verb === 'wait') run.runUntil(run.now + 1_000 * Number.parseFloat(object));
  else if (verb === 'weigh') run.act(`request lb1 weight ${nodeOf(object)} ${amount}`);
  else if (['disable', 'enable', 'drain'].includes(verb)) run.act(`request lb1 ${verb} ${nodeOf(object)}`);
  else if (verb !== 'finish') for (const letter of verb) setBehaviour(run, nodeOf(letter), object);
  else
    for (const { id, from, held } of run.world.packets) if (held && from === nodeOf(object)) run.act(`release ${id}`);
  run.runUntil(run.now + SETTLE_MS);
}

function replay(program: string, row: Row) {
  const run = start(program, row['upstream'] ?? row['backend']!, row['location']);
  const times: number[] = [];
  // The real programs had been running for about a second before the first step.
  run.runUntil(1_200);
  const steps = row['steps']!.split(', ').flatMap((step) => {
    const words = step.split(' ');
    if (!['get', 'post', 'put', 'hold'].includes(words[0]!)) return (change(run, words), []);
    const results = Array.from({ length: Number(words[1]) }, () => send(run, program, words[0]!));
    times.push(...results.flatMap(([, took]) => took ?? []));
    return [results.map(([word]) => word).join(' ')];
  });
  return { result: steps.join(' | '), times, violated: run.violated };
}

/** Every row of these files is replayed. The rows of picks are shared with the tests of the pickers. */
const REQUEST_FILES = [
  ['nginx', 'testdata/nginx_failures.tsv', 18],
  ['nginx', 'testdata/nginx_more_failures.tsv', 16],
  ['nginx', '../../balancing/testdata/nginx_picks.tsv', 11],
  ['haproxy', 'testdata/haproxy_retries.tsv', 11],
  ['haproxy', 'testdata/haproxy_more_failures.tsv', 23],
  ['haproxy', '../../balancing/testdata/haproxy_picks.tsv', 14],
] as const;
const CONNECTIONS_FILE = 'testdata/connections.tsv';
const CHECKS_FILE = 'testdata/haproxy_health_checks.tsv';

test('every measured row is replayed', () => {
  const own = [...REQUEST_FILES.map(([, path]) => path), CHECKS_FILE, CONNECTIONS_FILE].filter((path) =>
    path.startsWith('testdata'),
  );
  const files = readdirSync(new URL('testdata', import.meta.url)).map((name) => `testdata/${name}`);
  expect(files.filter((name) => name.endsWith('.tsv')).toSorted()).toEqual(own.toSorted());
  expect(REQUEST_FILES.map(([, path]) => rowsOf(path).length)).toEqual(REQUEST_FILES.map(([, , rows]) => rows));
  expect(rowsOf(CHECKS_FILE)).toHaveLength(6);
  expect(rowsOf(CONNECTIONS_FILE)).toHaveLength(30);
});

describe.each(REQUEST_FILES)('%s, %s', (program, path) => {
  sweep(rowsOf(path).map((row) => [Object.values(row).slice(0, 3).join(' — '), row] as const))('%s', (_, row) => {
    const { result, times, violated } = replay(program, row);
    expect([result, violated]).toEqual([row['result'], []]);
    if (row['ms'] === undefined || row['ms'] === '-') return;
    const tenths = (time: number | string) => Math.round(Number(time) / 100);
    expect(times.map(tenths)).toEqual(row['ms'].split(',').map(tenths));
  });
});

test.each(rowsOf(CHECKS_FILE))('HAProxy’s health checks, $options: $checks', (row) => {
  const options = row['options']!.startsWith('(') ? '' : row['options'];
  const run = start('haproxy', `option httpchk; server a check ${options}`);
  const { pool } = mainConfig(run.scenario);
  const state = () => (isMarkedDown(pool, 0, balancerIn(run.world.nodes['lb1'])!.backends[0]!.health) ? 'D' : 'U');
  expect(state()).toBe(row['state_at_start']);
  const states = row['checks']!.split('').map((check) => {
    run.act(`request s1 fail ${check === '+' ? 'off' : '100%'}`);
    run.runUntil(Infinity, ({ packet }) => (packet?.message as Message | undefined)?.type === 'HealthReport');
    return state();
  });
  expect(states.join('')).toBe(row['state_after_each']);
});

test.each(rowsOf(CONNECTIONS_FILE))('connections of $program, $pool, $location: $steps', (row) => {
  const run = start(row['program']!, row['pool']!, row['location']);
  let connections = 0;
  const request = (verb: string): string => {
    let word = '';
    run.act(`request c1 ${verb} /k0`);
    run.runUntil(run.now + 100_000, ({ packet, node }) => {
      const message = packet?.message as Message | undefined;
      if (message?.type === 'Accept') connections += 1;
      if (message?.type === 'Request' && node?.startsWith('s') === true) word += letterOf(node);
      if (message?.type !== 'Response' || node !== 'c1') return false;
      if (message.status !== 'ok') word += `!${message.result === CLOSED ? 'closed' : httpStatusOf(message)}`;
      return true;
    });
    return word;
  };
  const steps = row['steps']!.split(', ').flatMap((step) => {
    const [verb = '', count] = step.split(' ');
    if (verb !== 'get' && verb !== 'post') return (change(run, step.split(' ')), []);
    return [Array.from({ length: Number(count) }, () => request(verb)).join(' ')];
  });
  expect([steps.join(' | '), connections, run.violated]).toEqual([row['result'], Number(row['connections']), []]);
});
