/** Whole dumps, templates and lines that the real programs read differently from how they look. */
import { describe, expect, test } from 'vitest';
import { firstPicks } from './first-picks.ts';
import { readConfig } from './read.ts';

const first = (text: string) => readConfig(text).pools[0]!;
const listedIn = (text: string): string[] =>
  first(text)
    .notModelled()
    .map(({ line, directive }) => `${line} ${directive}`);
const warningsIn = (text: string): string[] => first(text).warnings.map(({ line, reason }) => `${line} ${reason.en}`);

/** The first file is the main one. */
const dumpOf = (files: { readonly [path: string]: string }, root = '/etc/nginx/'): string =>
  Object.entries(files)
    .map(([path, text]) => `# configuration file ${path.startsWith('/') ? '' : root}${path}:\n${text}\n`)
    .join('\n');

const UPSTREAM = 'upstream app { server 10.0.0.1:80; server 10.0.0.2:80; }';
const SITE = `${UPSTREAM} server { location / { proxy_pass http://app; } }`;

describe('the output of nginx -T', () => {
  test.each(['retry.conf', './retry.conf', '/etc/nginx/retry.conf', 'x/../retry.conf', 'r?t[a-r]*.conf'])(
    'include %s applies the file in its location',
    (path) => {
      const main = `events {}\nhttp { ${UPSTREAM}\nserver { location / { proxy_pass http://app; include ${path}; } } }`;
      const text = dumpOf({ 'nginx.conf': main, 'retry.conf': 'proxy_read_timeout 2s;' });
      expect([first(text).pool.responseTimeoutMs, listedIn(text)]).toEqual([2_000, []]);
    },
  );

  test.each(['/etc/nginx/', 'C:\\nginx/conf/', './'])('nested includes are relative to the main file in %s', (root) => {
    const files = {
      'nginx.conf': 'http { include conf.d/*.conf; include none/*; }',
      'conf.d/app.conf': `include snippets/retry.conf;\nproxy_connect_timeout 1s;\n${SITE}`,
      'snippets/retry.conf': 'proxy_next_upstream_tries 2;\nlimit_req zone=one;',
    };
    const text = `2026/01/02 03:04:05 [warn] 1#1: something\nnginx: the configuration file is ok\n${dumpOf(files, root)}`;
    expect(first(text).pool).toMatchObject({ connectTimeoutMs: 1_000, tries: 2 });
    expect(listedIn(text)).toEqual(['13 limit_req zone=one']);
  });

  test('a file belongs to the block that includes it, whether that is stream, upstream or geo', () => {
    const text = dumpOf({
      'nginx.conf': 'http { geo $office { include geo.conf; } }\nstream { include stream.d/*.conf; }',
      'geo.conf': '192.0.2.0/24 1;',
      'stream.d/db.conf': 'upstream db { include db/*; }\nserver { listen 5432; proxy_pass db; }',
      'db/b': 'server b:5432;',
      'db/a': 'server a:5432;',
    });
    expect(first(text).pool).toMatchObject({ mode: 'tcp', servers: [{ name: 'a:5432' }, { name: 'b:5432' }] });
    expect(listedIn(text)).toEqual([]);
  });

  test('a file that is printed once applies everywhere that it is included', () => {
    const site = (name: string) =>
      `upstream ${name} { server x; } server { include t; location / { proxy_pass http://${name}; } }`;
    const { pools } = readConfig(dumpOf({ main: `http { ${site('a')} ${site('b')} }`, t: 'proxy_read_timeout 3s;' }));
    expect(pools.map(({ pool }) => pool.responseTimeoutMs)).toEqual([3_000, 3_000]);
  });

  test('missing files and files that nothing includes are listed', () => {
    const text = dumpOf({ main: 'http { include cut.conf; include conf.d/*; }', 'conf.d/deeper/a': SITE });
    expect(listedIn(text)).toEqual(['2 include cut.conf', '4 /etc/nginx/conf.d/deeper/a']);
  });

  test('the first header may be missing, and a header inside a block is a comment', () => {
    const cut = `http { include t; ${SITE} }\n${dumpOf({ t: 'proxy_read_timeout 3s;' })}`;
    expect(first(cut).pool.responseTimeoutMs).toBe(3_000);
    expect(first('upstream u {\n# configuration file /a:\nserver a; }').pool.servers).toHaveLength(1);
  });

  const doubling = Array.from({ length: 40 }, (_, at) => [
    `f${at}`,
    `#${'x'.repeat(9_000)}\ninclude f${at + 1}; include f${at + 1};`,
  ]);

  test.each([
    [
      { main: 'http { include sites/*; }', 'sites/a': 'server { }' },
      'None of the files in this dump has an “upstream”',
    ],
    [{ main: 'http { include a; }', a: 'upstream u {\nserver a weight=0; }' }, 'Line 6: nginx does not accept'],
    [{ main: 'http { include a; }', a: 'include *;' }, 'Line 5: This line makes “/etc/nginx/a” include itself'],
    [{ main: 'http { include f0; }', ...Object.fromEntries(doubling) }, 'include each other too often'],
  ])('a dump with a mistake is refused with its cause (%#)', (files, message) => {
    expect(() => readConfig(dumpOf(files))).toThrow(message);
  });
});

describe('nginx’s keepalive', () => {
  const VERSION = 'proxy_http_version 1.1;';
  const HEADER = 'proxy_set_header Connection "";';
  const VARIABLE = `${VERSION} proxy_set_header Connection $c;`;

  test.each([
    [`${VERSION} ${HEADER}`, '', true, null],
    [VERSION, HEADER, true, null],
    ['', '', false, '1.29.7'],
    [`${VERSION} ${HEADER}`, 'proxy_set_header Host $host;', false, 'did not find both'],
    [`map $http_upgrade $c { default upgrade; '' close; }`, VARIABLE, false, 'has no effect'],
    [`map $http_upgrade $c { default upgrade; '' ''; }`, VARIABLE, true, null],
    ['', VARIABLE, true, 'does not know this variable'],
  ])('with %j in http and %j in the location, reuse is %s', (outer, inner, keepAlive, warning) => {
    const text = `http { ${outer} upstream u { server a; keepalive 16; } server { location / { proxy_pass http://u; ${inner} } } }`;
    expect(first(text).pool).toMatchObject({ keepAlive, idleConnections: 16 });
    expect(warningsIn(text)).toEqual(warning === null ? [] : [expect.stringContaining(warning)]);
  });

  test.each([
    ['fastcgi_pass u;', false],
    ['fastcgi_pass u; fastcgi_keep_conn on;', true],
    ['uwsgi_pass u;', false],
    ['grpc_pass u;', true],
  ])('with %s, reuse is %s', (location, keepAlive) => {
    expect(first(`upstream u { server a; keepalive 2; } location / { ${location} }`).pool.keepAlive).toBe(keepAlive);
  });
});

describe('HAProxy', () => {
  test('every placeholder in a line that affects the pool is listed', () => {
    const text = [
      ...['backend web', 'balance ${ALGO}', 'timeout server ${T}', 'server a 10.0.0.1:80 weight ${W}'],
      ...['server b 10.0.0.2:80 ${ROLE}', 'http-reuse "$REUSE"', 'retries {{retries}}', 'option httpchk GET $URI'],
    ].join('\n');
    expect(listedIn(text)).toEqual([
      '2 ${ALGO}',
      '3 ${T}',
      '4 ${W}',
      '5 ${ROLE}',
      '6 $REUSE',
      '7 {{retries}}',
      '8 $URI',
    ]);
    expect(first(text)).toMatchObject({
      warnings: [{ setting: 'abortOnClose' }],
      pool: { checkKind: 'http', tries: 4 },
    });
  });

  test('the server options of newer versions are accepted, and unknown ones are listed', () => {
    const known =
      'sni-auto check-sni-auto no-sni-auto renegotiate no-renegotiate no-verifyhost tcp-md5sig x ktls on cc bbr';
    const text = `backend u\nserver a h:1 ${known} future-thing 5 weight 3 frobnicate backup`;
    expect(first(text).pool.servers).toMatchObject([{ weight: 3, backup: true }]);
    expect(listedIn(text)).toEqual(['2 future-thing 5', '2 frobnicate']);
    expect(() => readConfig('backend u\nserver a h:1 bakup')).toThrow('Did you mean “backup”?');
  });

  test.each([
    ['listen web 0.0.0.0:80\nbalance first', /^1 .*“bind”/],
    ['defaults\nbalance first\nbackend u\ncookie S insert', /^4 In TCP mode HAProxy ignores cookies/],
    ['global\nbackend u\nbalance first\nretry-on 503', /^4 In TCP mode HAProxy retries only/],
    ['resolvers dns\ndefalts\nretries 9\nbackend u\nbalance first', /^2 .*Did you mean “defaults”\?/],
  ])('%j gets a warning', (start, warning) => {
    const text = `${start}\noption abortonclose\nserver a h:1 cookie a`;
    expect([warningsIn(text), first(text).pool.sticky]).toEqual([[expect.stringMatching(warning)], 'none']);
  });

  test('stick on dst keeps all clients on one server', () => {
    const text = 'stick-table type ip size 1\nstick on dst\nserver a h:1\nserver b h:2\nserver c h:3';
    expect(firstPicks(first(text).pool, 6, { sources: ['10.0.0.1', '10.0.0.2'] })).toEqual([0, 0, 0, 0, 0, 0]);
    expect(listedIn(text)).toEqual([]);
  });
});

test.each([
  [`${SITE}\nproxy_frobnicate on;`, '2 proxy_frobnicate on'],
  [`${SITE}\nserver { gzip_typs text/css; }`, '2 gzip_typs text/css'],
  [`${UPSTREAM}\nserver { include locations/*; }`, '2 include locations/*'],
  [`\`\`\`\n${SITE}\n\`\`\`\nand\n\`\`\`\nproxy_read_timeout 2s;\n\`\`\``, '6 proxy_read_timeout 2s;'],
  ['global\nnbthraed 4\nbackend u\nserver a h:1', '2 nbthraed 4'],
  ['backend u\nhttp-request frobnicate\nserver a h:1', '2 http-request frobnicate'],
  ['backend u\nhttp-response deny if TRUE\nserver a h:1', '2 http-response deny if TRUE'],
  [`${UPSTREAM} location / { proxy_pass http://app;\nif ($request_method = POST) { return 405; } }`, '2 return 405'],
  [`${UPSTREAM} server {\nreturn 503; location / { proxy_pass http://app; } }`, '2 return 503'],
  [`${SITE}\nproxy_timeout 2s;`, '2 proxy_timeout 2s'],
  [`${SITE}\nproxy_http_version \${VERSION};`, '2 proxy_http_version ${VERSION}'],
  [`stream { ${UPSTREAM} server { proxy_pass app;\nproxy_read_timeout 2s; } }`, '2 proxy_read_timeout 2s'],
  [`stream { ${UPSTREAM} server { proxy_pass app;\nlisten 53 udp; } }`, '2 listen 53 udp'],
  ['backend u\ntcp-response content close if TRUE\nserver a h:1', '2 tcp-response content close if TRUE'],
  ['backend u\nhttp-after-response set-status 500\nserver a h:1', '2 http-after-response set-status 500'],
  ['backend u\nbalance leastconn 2\nserver a h:1', '2 balance leastconn 2'],
  ['backend u\noption redispatch 1 time\nserver a h:1', '2 option redispatch 1 time'],
  ['backend u\nserver a h:1\nresolvers dns\nnameserver n h:53\nserver b h:2', '5 server b h:2'],
  ['backend u\ncookie S insert\nserver a h:1 cookie a\nserver b h:2 cookie a', '4 server b'],
  ['backend u\ncookie S insert\nserver a h:1 cookie a\nserver b h:2', '4 server b'],
  ['listen u\nbind :80 maxconn 5\nserver a h:1', '2 bind :80 maxconn 5'],
])('a line that was not understood is listed: %j', (text, listed) => {
  expect(listedIn(text)).toEqual([listed]);
});

test.each([
  'upstream u {\nserver "{{ include "app.name" . }}:80"; }',
  'upstream u {\nserver a weight=${W}; }',
  'upstream u {\nserver a max_fails=$n; }',
  'upstream u {\nserver <%= host %>:80; }',
  'upstream u { server a;\nkeepalive ${IDLE}; }',
  'upstream u { server a; }\nproxy_read_timeout ${t}s;',
  'backend u\nserver a h:1 weight {{ share }}',
  'backend u\n${SERVERS}',
])('%j is refused as a template', (text) => {
  expect(() => readConfig(text)).toThrow('Line 2: This is a template placeholder');
});
