import * as fc from 'fast-check';
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { MAX_CONFIG_BYTES } from '#balancing/limits.ts';
import { measuredRows, sampleConfig } from '#testing/real-systems/balancer-rows.ts';
import { isBalancerConfig } from './detect.ts';
import { firstPicks } from './first-picks.ts';
import { ConfigError } from './parsed.ts';
import { readConfig } from './read.ts';

const FILES = [...new Set(measuredRows('configs').map(([file]) => file))].map(sampleConfig);

const poolIn = (text: string, at = 0) => readConfig(text).pools[at]!.pool;
const poolsIn = (text: string) => readConfig(text).pools.map(({ name, pool }) => ({ name, pool }));
const listedIn = (text: string, at = 0) =>
  readConfig(text)
    .pools[at]!.notModelled()
    .map(({ line, directive }) => `${line} ${directive}`);
const warningsIn = (text: string) =>
  readConfig(text).pools[0]!.warnings.map(({ line, reason }) => `${line} ${reason.en}`);
const eachLine = (text: string, change: (line: string, at: number) => string) =>
  text.split(/\r?\n/).map(change).join('\n');

test.each<[string, (text: string) => string]>([
  ['CRLF and a byte order mark', (text) => `\ufeff${text.replace(/\r?\n/g, '\r\n')}`],
  ['CR', (text) => text.replace(/\r?\n/g, '\r')],
  ['non-breaking and zero-width spaces', (text) => text.replace(/[ \t]/g, '\u00a0\u200b')],
  [
    'Markdown around it',
    (text) => `Here's my file:\n\n\`\`\`nginx\n${text}\n\`\`\`\nThen:\n\`\`\`sh\nservice reload\n\`\`\``,
  ],
  ['an email’s quote marks', (text) => eachLine(text, (line) => `> ${line}`)],
  ['line numbers', (text) => eachLine(text, (line, at) => `${String(at + 1).padStart(4)}\t${line}`)],
  ['a shell prompt and ellipses', (text) => `root@lb:~# cat lb.conf\n...\n${text}\n…`],
  [
    'a ConfigMap around it',
    (text) => `kind: ConfigMap\ndata:\n  lb.conf: |\n${eachLine(text, (line) => `    ${line}`)}\n  other: x`,
  ],
])('a file with %s gives the same pools', (_, change) => {
  for (const text of FILES) expect(poolsIn(change(text))).toEqual(poolsIn(text));
});

test('curly quotation marks are repaired with a warning, but only in a file that needs it', () => {
  expect(warningsIn('upstream u {\nserver “a:80” weight=2; keepalive 0; }')).toEqual([
    expect.stringMatching(/^2 Curly/),
  ]);
  expect(warningsIn("add_header X 'it’s'; upstream u { server a; keepalive 0; }")).toEqual([]);
});

describe('nginx', () => {
  test('a location inherits the directives of its own module from the blocks around it', () => {
    const text = `http { proxy_connect_timeout 1s; proxy_read_timeout 9s; grpc_read_timeout 7s;
      proxy_http_version 1.1; proxy_set_header Connection "";
      upstream a { server x; keepalive 4; } upstream b { server y; }
      server { location /other { proxy_read_timeout 1s; }
        location / { if ($x) { proxy_pass http://A$request_uri; } proxy_read_timeout 1m30s; }
        location /g { grpc_pass grpc://b; grpc_next_upstream off; }
        proxy_next_upstream timeout http_503 non_idempotent; proxy_next_upstream_tries 2; proxy_next_upstream_timeout 3; } }`;
    expect(poolIn(text)).toMatchObject({
      connectTimeoutMs: 1_000,
      responseTimeoutMs: 90_000,
      tries: 2,
      retryTimeoutMs: 3_000,
      retryOn: ['connect-timeout', 'timeout', '503'],
      retryNonIdempotent: true,
      keepAlive: true,
    });
    expect(poolIn(text, 1)).toMatchObject({
      connectTimeoutMs: 60_000,
      responseTimeoutMs: 7_000,
      retryOn: [],
      keepAlive: false,
    });
  });

  test('a stream retries only failed connections, and may reuse a name', () => {
    expect(poolIn(sampleConfig('nginx-stream.conf'))).toMatchObject({
      connectTimeoutMs: 500,
      responseTimeoutMs: 600_000,
      retryOn: ['connect-error', 'connect-timeout'],
      servers: [{}, {}, { failTimeoutMs: 90_000 }],
    });
    const both = 'http { upstream u { server a; } } stream { upstream u { server b:1; } }';
    expect(poolsIn(both).map(({ name }) => name)).toEqual(['u', 'stream:u']);
    expect(poolIn('upstream u { server a:1; } server { proxy_pass u; proxy_timeout 2s; }').responseTimeoutMs).toBe(
      2_000,
    );
  });

  test('loose server lines, Lua blocks and the output of nginx -T can be read', () => {
    expect(poolIn('least_conn; server a weight=2; proxy_read_timeout 1s;')).toMatchObject({
      algorithm: 'least-connections',
      responseTimeoutMs: 1_000,
      servers: [{ weight: 2 }],
    });
    expect(poolsIn('init_by_lua_block { x = { "}" } -- don\'t }\n y = #x }\nupstream u { server a; }')).toHaveLength(1);
    const dump =
      'nginx: syntax is ok\n# configuration file a:\nhttp { proxy_read_timeout 5s; }\n# configuration file b:\nupstream u { server a; }';
    expect(poolIn(dump).responseTimeoutMs).toBe(5_000);
  });

  test('what affects the pool but is not modelled is listed with its line', () => {
    const text = `worker_processes 4; http { include mime.types; gzip on;
      upstream u { hash $cookie_id; server a
        resolve; queue 10; include more.conf; }
      server { limit_req zone=one; frobnicate on;
        location /a { proxy_pass http://u; proxy_cache off; health_check; }
        location /b { proxy_pass http://u; proxy_read_timeout 1s; }
        location /c { proxy_cache big; } } }`;
    expect(listedIn(text)).toEqual([
      '1 worker_processes 4',
      '2 hash $cookie_id',
      '3 resolve',
      '3 queue 10',
      '3 include more.conf',
      '4 limit_req zone=one',
      '4 frobnicate on',
      '5 health_check',
      '6 proxy_pass http://u',
    ]);
  });
});

describe('HAProxy', () => {
  test('backends inherit from defaults and default-server', () => {
    const text = sampleConfig('haproxy-whole.cfg');
    const shared = { check: true, checkIntervalMs: 3_000, maxConnections: 50 };
    expect(poolIn(text)).toMatchObject({
      algorithm: 'least-connections',
      tries: 3,
      redispatch: -1,
      connectTimeoutMs: 5_000,
      responseTimeoutMs: 50_000,
      queueTimeoutMs: 60_000,
      checkKind: 'http',
      servers: [shared, shared, { ...shared, slowStartMs: 30_000 }],
    });
    expect(poolIn(text, 1)).toMatchObject({
      redispatch: 0,
      checkKind: 'connect',
      servers: [{ maxConnections: 0 }, {}],
    });
  });

  test('a new defaults section starts afresh unless it names another', () => {
    const text =
      'defaults a\nretries 7\ndefaults b from a\nbalance first\ndefaults\nbackend x\nserver s h:1\nbackend y from b\nserver s h:1';
    expect(poolsIn(text).map(({ pool }) => [pool.tries, pool.algorithm])).toEqual([
      [4, 'round-robin'],
      [8, 'first'],
    ]);
  });

  test('default-server applies to the servers and templates after it', () => {
    const { servers } = poolIn(
      'server a h:1 id 2\ndefault-server weight 5 backup\nserver-template w 2-3 h:1 no-backup',
    );
    expect(servers.map(({ name, id, weight, backup }) => [name, id, weight, backup])).toEqual([
      ['a', 2, 1, false],
      ['w2', 3, 5, false],
      ['w3', 4, 5, false],
    ]);
  });

  test('variables and conditions are applied, and listed if their value is unknown', () => {
    const text =
      'global\nsetenv W 7\nbackend u\nserver a h:1 weight "$W"\n.if defined(X)\nserver b "${HOST}:80" weight "${V-3}"\n.else\nserver c h:1\n.endif';
    expect(poolIn(text).servers.map(({ address, weight }) => `${address} ${weight}`)).toEqual([
      'h:1 7',
      '${HOST}:80 3',
    ]);
    expect(listedIn(text)).toEqual(['5 .if defined(X)', '6 ${HOST}', '6 ${V-3}']);
  });

  test('a stick table keeps each source on its first server, and a cookie needs values', () => {
    const pool = poolIn('stick-table type ip size 1k\nstick on src\nserver a h:1\nserver b h:2\nserver c h:3');
    expect(firstPicks(pool, 4, { sources: ['10.0.0.1', '10.0.0.2'] })).toEqual([0, 1, 0, 1]);
    expect(poolIn('cookie S insert\nserver a h:1 cookie a').sticky).toBe('cookie');
    expect(poolIn('cookie S insert\nserver a h:1').sticky).toBe('none');
  });

  test('lines that HAProxy reads in a surprising way get a warning', () => {
    const text = 'backend u\nmode tcp\nbalance uri\ntimeout server 1m30s\nserver a h:1 weight 1.5';
    expect(poolIn(text)).toMatchObject({ algorithm: 'round-robin', responseTimeoutMs: 60_000 });
    expect(warningsIn(text)).toEqual([
      expect.stringMatching(/^3 .*mode http/),
      '4 HAProxy reads “1m30s” as 1m.',
      '5 HAProxy reads “weight 1.5” as 1.',
    ]);
  });

  test('what affects the pool but is not modelled is listed with its line', () => {
    const text = `global\nmaxconn 9\ndefaults\nmode http\nbalance hdr(x)\noption persist\ntimeout tunnel 1h\noption httplog
      frontend f\nuse_backend v if { path_beg /v }\ndefault_backend u
      backend u\nbalance first\nno option persist\nuse-server a if TRUE\nserver a h:1 ssl agent-check observe layer7
      backend v\nfullconn 10\nserver a h:1`;
    expect(listedIn(text)).toEqual([
      '2 maxconn 9',
      '7 timeout tunnel 1h',
      '10 use_backend v if { path_beg /v }',
      '15 use-server a if TRUE',
      '16 agent-check',
      '16 observe layer7',
    ]);
    expect(listedIn(text, 1)).toEqual(
      expect.arrayContaining(['5 balance hdr(x)', '6 option persist', '18 fullconn 10']),
    );
  });
});

test.each([
  ['upstream u {\nserver a\nserver b;\n}', 'Line 2: A “;” is missing after “server a”, so it runs on into line 3'],
  ['upstream u {\nserver a\n}', 'Line 2: A “;” is missing'],
  ['upstream u {\nserver a;\n', 'Line 1: This “upstream” block is never closed'],
  ['upstream u {\nserver a;\nserver {\n}\n}', 'Line 3: The block “server” cannot be inside an upstream'],
  ['upstream u { server a; }\n}', 'Line 2: This “}” closes no block'],
  ['upstream u\nserver a;\n}', 'Line 1: “upstream u” needs a block'],
  ['upstream u { server a; }\nupstream U { server b; }', 'Line 2: “U” is already defined in line 1'],
  ['upstream u { server a\n  wieght=2; }', 'Line 2: “wieght=2” is not a server parameter. Did you mean “weight=”?'],
  ['upstrem u {\nserver a; }', 'Line 1: “upstrem” is not a known directive here. Did you mean “upstream”?'],
  ['upstream u { server a; }\nproxy_read_timout 1s;', 'Line 2: “proxy_read_timout” is not a known directive'],
  ['upstream u { server a; }\nlocation / {\nleast_conn; }', 'Line 3: “least_conn” is not allowed here'],
  [
    'upstream u { server a; }\nlocation / { proxy_pass u; }',
    'Line 2: “proxy_pass u” is not valid. Write it like “proxy_pass http://backend;”',
  ],
  [
    'upstream u { server a; }\nlocation / { proxy_pass http://u:80; }',
    'Line 2: “u” is an upstream, so it cannot have a port',
  ],
  ['stream {\nupstream u { server a; } }', 'Line 2: “a” needs a port'],
  ['upstream u {\ninclude servers.conf; }', 'Line 2: The servers of “u” are in another file'],
  ['http {\ninclude sites/*; }', 'Line 2: There is no “upstream” block here'],
  ['upstream u {\n{% for s in servers %}', 'Line 2: This is a template placeholder'],
  ['```\nbackend u\nserver a h:1 weight=2\n```', 'Line 3: “weight=2” is not valid. Write it like “weight 2”'],
  ['backend u\nbalance roundrobin;', 'Line 2: HAProxy does not separate directives with “;”'],
  ['backend u\nserver 10.0.0.1:80 check', 'Line 2: “server 10.0.0.1:80 check” is not valid'],
  [
    'global\nfrontend f\ndefault_backend wbe\nbackend web',
    'Line 3: There is no backend named “wbe” in this file. Did you mean “web”?',
  ],
  ['timeout server 1s\nbackend u\nserver a h:1', 'Line 1: “timeout server 1s” is not allowed here'],
  ['backend u\nserver-template w 999999999 h:1', 'Line 2: The lab supports at most 500 servers'],
  [' \n', 'The configuration is empty'],
  ['Dear reader,\nhello', 'No pool of servers was found'],
  ['PK\x03\x04\0\0\0', 'The file contains NUL characters'],
  ['upstream u { server a; }'.replace(/./g, '$&\0'), 'The file contains NUL characters'],
])('%j is refused with %j', (text, message) => {
  expect(() => readConfig(text)).toThrow(message);
});

test('a file at the size limit is read, and a larger one is refused', { tags: 'slow' }, () => {
  const text = 'upstream u { server a; }'.padEnd(MAX_CONFIG_BYTES);
  expect(poolsIn(text)).toHaveLength(1);
  expect(() => readConfig(`${text} `)).toThrow('larger than 1 MB');
});

test('isBalancerConfig accepts configurations, but not logs or plans', () => {
  expect(FILES.filter((text) => !isBalancerConfig(text))).toEqual([]);
  expect(
    [
      '2024-01-01 loaded:\nbackend web',
      'server started\nserver stopped',
      'server {"server":1}\nstarted',
      '1s crash n1',
    ].filter(isBalancerConfig),
  ).toEqual([]);
});

describe('properties', () => {
  const servers = fc.array(
    fc.record({ weight: fc.integer({ min: 1, max: 256 }), down: fc.boolean(), maxConnections: fc.nat(999) }),
    { minLength: 1, maxLength: 6 },
  );
  const layout = fc.iterator(fc.nat(99), { minLength: Infinity });

  sweep(['nginx', 'haproxy'])('the layout of a generated %s file does not change its pool', async (product) => {
    await fc.assert(
      fc.property(servers, layout, (list, choices) => {
        const oneOf = (...options: string[]): string => options[choices.next().value! % options.length]!;
        const isNginx = product === 'nginx';
        const gap = (): string => (isNginx ? oneOf(' ', '\t', '\r\n', ' # server x; } "\n') : oneOf(' ', '\t', '   '));
        const end = (): string =>
          isNginx ? `${oneOf('', gap())};${oneOf('', gap())}` : oneOf('\n', '\r\n\t', ' # server x "\n\n');
        const quote = (word: string): string => oneOf(word, `"${word}"`, `'${word}'`);
        const lines = list.map(({ weight, down, maxConnections }, at) => {
          const parameters = isNginx
            ? `h${at}:80 max_conns=${maxConnections} weight=${weight}`
            : `s${at} h${at}:80 maxconn ${maxConnections} weight ${weight}`;
          const words = [...parameters.split(' '), ...(down ? [isNginx ? 'down' : 'disabled'] : [])];
          return `server${words.map((word) => gap() + quote(word)).join('')}${end()}`;
        });
        const text = isNginx
          ? `upstream${gap()}u${oneOf('', gap())}{${lines.join('')}}`
          : `backend${gap()}u${end()}${lines.join('')}`;
        expect(poolIn(text)).toMatchObject({
          product,
          servers: list.map((server, at) => ({ ...server, address: `h${at}:80` })),
        });
      }),
      { numRuns: 200 },
    );
  });

  test(
    'a damaged file gives either pools that can pick, or a mistake in one of its lines',
    { tags: 'slow' },
    async () => {
      const insertion = fc.oneof(
        fc.constantFrom('', ';', '{', '}', '"', "'", '\\', '\n', '#', '$', '0', ' constructor ', '\n__proto__ '),
        fc.string({ unit: 'binary', maxLength: 3 }),
      );
      const edits = fc.array(fc.record({ at: fc.nat(), removed: fc.nat(12), inserted: insertion }), {
        minLength: 1,
        maxLength: 3,
      });
      await fc.assert(
        fc.property(fc.constantFrom(...FILES), edits, (file, list) => {
          const text = list.reduce(
            (before, { at, removed, inserted }) =>
              before.slice(0, at % before.length) + inserted + before.slice((at % before.length) + removed),
            file,
          );
          const lines: (number | null)[] = [];
          try {
            for (const parsed of readConfig(text).pools) {
              expect(firstPicks(parsed.pool, 3)).toHaveLength(3);
              lines.push(...parsed.notModelled().map(({ line }) => line));
            }
          } catch (error) {
            if (!(error instanceof ConfigError)) throw error;
            lines.push(error.line);
          }
          const count = text.split(/\r\n|[\r\n\u2028\u2029]/).length;
          expect(lines.filter((line) => line !== null && !(line >= 1 && line <= count))).toEqual([]);
        }),
        { numRuns: 300 },
      );
    },
  );
});
