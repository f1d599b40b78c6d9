/** Compares the pickers and the parsers with measurements of real nginx and HAProxy. */
import { describe, expect, test } from 'vitest';
import { configOfRow, outcomes, playSteps } from '#testing/real-systems/balancer-picks.ts';
import { measuredRows } from '#testing/real-systems/balancer-rows.ts';
import { vectors, VECTORS_ABSENT } from '#testing/real-systems/vectors.ts';
import { firstPicks } from './config/first-picks.ts';
import { ConfigError } from './config/parsed.ts';
import { readConfig } from './config/read.ts';

function play(program: string, lines: string, steps: string): string {
  return playSteps(configOfRow(program, lines), steps)
    .map((words) => words.join(' '))
    .join(' | ');
}

describe.each(['nginx', 'haproxy'])('%s', (program) => {
  test.each(measuredRows(`${program}_picks`))('%s: %s', (lines, steps, result) => {
    expect(play(program, lines, steps)).toBe(result);
  });
});

test.each(measuredRows('weighted_round_robin'))(
  'weighted round robin with the weights %s',
  (weights, nginx, dynamic, fixed) => {
    const servers = (separator: string): string =>
      weights
        .split(' ')
        .map((weight, at) => `server ${'abcde'[at]} weight${separator}${weight}`)
        .join('; ');
    const picks = (program: string, lines: string): string =>
      play(program, lines, `get ${nginx.length}`).replaceAll(' ', '');
    expect(picks('nginx', servers('='))).toBe(nginx);
    expect(picks('haproxy', `balance roundrobin; ${servers(' ')}`)).toBe(dynamic);
    expect(picks('haproxy', `balance static-rr; ${servers(' ')}`)).toBe(fixed);
  },
);

test.each(measuredRows('source_and_key_hashes'))('%s hashes: %s (%s)', (program, lines, before, _by, servers) => {
  expect(play(program, lines, before === '-' ? 'get 12' : `${before}, get 12`)).toBe(servers);
});

test.each(measuredRows('generated_picks'))('%s: %s: %s: %s', (program, lines, uri, steps, result) => {
  expect(outcomes(playSteps(configOfRow(program, lines, 29_001), steps, uri))).toBe(result);
});

test.each([...measuredRows('config_faults'), ...measuredRows('more_config_faults')])(
  '%s: %s is %s',
  (program, lines, result) => {
    const read = () => readConfig(configOfRow(program, lines));
    // Where versions differ, the row ends with the verdict of the newest.
    if (result.endsWith('refused'))
      expect(read).toThrow(expect.objectContaining({ constructor: ConfigError, line: expect.any(Number) }));
    else expect(read().product).toBe(program);
    // The warning about nginx's default for `keepalive` is the lab's own, so the real program did not print it.
    if (result.endsWith('warning'))
      expect(read().pools[0]!.warnings.filter(({ setting }) => setting !== 'keepAlive')).toHaveLength(1);
  },
);

describe.skipIf(VECTORS_ABSENT)('the published vectors (skipped without ../shared)', () => {
  const letters = (lines: string, options: { uris?: string[]; sources?: string[] }): string[] => {
    const { pool } = readConfig(configOfRow('nginx', lines)).pools[0]!;
    return firstPicks(pool, (options.uris ?? options.sources!).length, options).map((server) => 'abc'[server!]!);
  };

  test.each([
    ['hash $arg_k consistent; server a; server b; server c', 2],
    ['hash $arg_k consistent; server a; server b', 3],
    ['hash $arg_k; server a; server b; server c', 4],
  ])('%s', (lines, column) => {
    const rows = vectors('nginx_consistent_crc32');
    expect(letters(lines, { uris: rows.map(([key]) => `/?k=${key}`) })).toEqual(rows.map((row) => row[column]));
  });

  test('ip_hash', () => {
    const rows = vectors('nginx_swrr_iphash').filter(([title]) => title!.startsWith('ip_hash'));
    const picks = rows.map(([title]) => {
      const servers = title!.includes('1/2/3')
        ? 'server a; server b weight=2; server c weight=3'
        : 'server a; server b; server c';
      return letters(`ip_hash; ${servers}`, { sources: [/[\d.]+/.exec(title!)![0]] })[0];
    });
    expect(picks).toEqual(rows.map(([, server]) => server));
  });
});
