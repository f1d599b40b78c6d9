/** Files that are written for recent versions of nginx and HAProxy. */
import { describe, expect, test } from 'vitest';
import { readConfig } from './read.ts';

const first = (text: string) => readConfig(text).pools[0]!;
const settingsNamedIn = (text: string) => first(text).warnings.flatMap(({ setting }) => setting ?? []);
const backend = (lines: string): string => `backend web\n  balance roundrobin\n  ${lines}\n  server a 10.0.0.1:80\n`;

describe('HAProxy', () => {
  const withChecks = (second: string): string => `global
  maxconn 1000
defaults
  mode http
  timeout connect 1s
  timeout client 30s
  timeout server 30s
healthcheck alive
  type httpchk GET /health
backend web
  balance roundrobin
  server a 10.0.0.1:80 check healthcheck alive
  server b 10.0.0.2:80 check healthcheck ${second}
healthcheck port
  type tcp-check
`;

  test('a healthcheck section gives the kind of check', () => {
    const { pool, warnings } = first(withChecks('alive'));
    expect(pool).toMatchObject({ checkKind: 'http', servers: [{ check: true }, { check: true }] });
    expect(warnings.map(({ setting }) => setting)).toEqual(['abortOnClose']);
    expect(
      first(withChecks('port').replace('healthcheck alive\n  server', 'healthcheck port\n  server')).pool.checkKind,
    ).toBe('connect');
  });

  test('servers with different kinds of check get a warning', () => {
    expect(first(withChecks('port')).warnings.at(-1)).toMatchObject({ line: 13, directive: 'server b' });
  });

  test.each([
    ['force-be-switch if admin', 'Routing rules'],
    ['be-unpublished', 'Routing rules'],
    ['filter-sequence request a,b', 'filters'],
    ['option use-small-buffers', null],
    ['option from-the-future', 'does not know this keyword'],
    ['no option from-the-future', 'does not know this keyword'],
    ['from-the-future 3', 'does not know this keyword'],
  ])('%s is read', (line, reason) => {
    const reasons = first(backend(line))
      .notModelled()
      .map((one) => one.reason.en);
    expect(reasons).toEqual(reason === null ? [] : [expect.stringContaining(reason)]);
  });

  test.each([
    ['balanse leastconn', 'balance'],
    ['option redispach', 'redispatch'],
    ['helthcheck alive', 'healthcheck'],
    ['force-be-swich', 'force-be-switch'],
    ['weight 3', 'weight'],
    ['redispatch', 'redispatch'],
    ['allbackups', 'allbackups'],
    ['least_conn', 'least_conn'],
  ])('%s is refused', (line, named) => {
    expect(() => first(backend(line))).toThrow(named);
  });

  test.each([
    ['mode http', ['abortOnClose']],
    ['default option abortonclose', ['abortOnClose']],
    ['option abortonclose', []],
    ['no option abortonclose', []],
    ['mode tcp', []],
  ])('with %s, the warnings about newer defaults name %j', (line, settings) => {
    expect(settingsNamedIn(backend(line))).toEqual(settings);
    expect(settingsNamedIn(`defaults\n  mode http\n  ${line}\n${backend('')}`)).toEqual(settings);
  });

  test('two defaults on one line both get their warning', () => {
    expect(settingsNamedIn('backend web\n  server a 10.0.0.1:80')).toEqual(['algorithm', 'abortOnClose']);
  });
});

test.each([
  ['', 'proxy_pass http://app;', ['keepAlive']],
  ['keepalive 0;', 'proxy_pass http://app;', []],
  ['keepalive 8 local;', 'proxy_pass http://app;', []],
  ['', 'proxy_pass http://app; proxy_http_version 1.0;', []],
  ['', 'proxy_pass http://app; proxy_set_header Connection close;', []],
  ['', 'uwsgi_pass app;', []],
])('nginx with "%s" and "%s" warns of newer defaults for %j', (upstream, location, settings) => {
  const text = `upstream app { server a:80; ${upstream} } server { location / { ${location} } }`;
  expect(settingsNamedIn(text)).toEqual(settings);
});
