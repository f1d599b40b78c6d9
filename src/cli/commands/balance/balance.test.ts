import { expect, test } from 'vitest';
import type { BalanceDocument } from '#cli/documents.ts';
import type { MeasureResult } from '#library/measure-types.ts';
import { draftPlugins, plugins } from '#protocols/index.ts';
import { measuredRows, sampleConfig } from '#testing/real-systems/balancer-rows.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const files = {
  ...Object.fromEntries(measuredRows('configs').map(([file]) => [file, sampleConfig(file)])),
  '-': 'upstream u { ip_hash; server a; server b; server c; }',
  'down.conf': 'upstream u { server a down; }',
  'wrong.conf': 'upstream u {\n  server a weight=0;\n}',
  'many.cfg': 'server-template w 25 app:80',
  'plan.txt': '1s crash n1',
};

async function documentOf(args: string): Promise<BalanceDocument> {
  const { code, out, err } = await commandLine(`balance ${args} --json`, { files });
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

test.each(measuredRows('configs'))(
  '%s, pool %s, picks as the real program does',
  async (file, pool, _method, servers, picks) => {
    const expected = servers.split(', ').map((server) => server.split(' '));
    const document = await documentOf(`${file} --pool ${pool} --picks ${picks.length}`);
    expect(document.servers).toEqual(expected.map(([name, weight]) => ({ name, weight: Number(weight) })));
    expect(document.backups).toEqual(expected.filter((words) => words[2] === 'backup').map(([name]) => name));
    expect(document.picks).toEqual(picks.split('').map((letter) => expected['abcd'.indexOf(letter)]![0]));
  },
);

test('the text report shows the servers, the picks and what is not modelled', async () => {
  expect(await commandLine('balance nginx-site.conf --picks 4', { files })).toEqual({
    code: 0,
    err: '',
    out: `nginx, pool shop_app: round robin

server          weight  picks
10.0.1.11:8080  3       3
10.0.1.12:8080  1       1
10.0.1.20:8080  1       0      backup

The first 4 picks:
  1  10.0.1.11:8080
  2  10.0.1.11:8080
  3  10.0.1.12:8080
  4  10.0.1.11:8080

Not modelled:
  line 8: keepalive 32
    The lab counts idle connections, but does not close them because of their age or use.
`,
  });
});

test('without --pool, the first pool is used and the others are named', async () => {
  const { out, err } = await commandLine('balance haproxy-listen.cfg --json', { files });
  expect(JSON.parse(out)).toMatchObject({ pool: 'db_write', pools: ['db_write', 'db_read'] });
  expect(err).toContain('the file has the pools db_write and db_read');
});

test('--source and --uri change the requests', async () => {
  expect((await documentOf('- --source 10.0.0.1,10.0.1.1 --picks 3')).picks).toEqual(['a', 'b', 'a']);
  expect((await documentOf('haproxy-whole.cfg --pool static --uri /k1 --uri /k0 --picks 2')).picks).toEqual([
    'cache2',
    'cache1',
  ]);
});

test('a request that no server can take has the pick null', async () => {
  expect(await documentOf('down.conf --picks 1')).toMatchObject({ down: ['a'], picks: [null] });
});

test.each([
  ['wrong.conf', 'wrong.conf: line 2: nginx does not accept “weight=0”. To take the server out, write “down”.'],
  ['nginx-whole.conf --pool web', "there is no pool 'web'; the file has api and sockets"],
  ['plan.txt', 'this is a plan'],
  ['- --source example.com', '--source takes IP addresses'],
  ['- --uri users', '--uri takes a path'],
  ['- --rate 10 --picks 3', '--picks applies only to the list of picks'],
  ['- --plan -', 'cannot both come from stdin'],
  ['many.cfg --rate 10', 'many.cfg: A run under load needs 1 to 24 servers'],
  ['- --picks 100001', '--picks'],
])('balance %s is bad input', async (args, message) => {
  expect(await commandLine(`balance ${args}`, { files })).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining(message),
  });
});

test('another command refers a configuration file to balance', async () => {
  for (const file of ['nginx-whole.conf', 'haproxy-pasted.cfg'])
    expect((await commandLine(`replay ${file}`, { files })).err).toContain('use consensus-lab balance');
});

test(
  'with a load option, the pool is measured and what is not modelled becomes a warning',
  { tags: 'slow' },
  async () => {
    const measure = async (args: string): Promise<MeasureResult> => {
      const sources = [...plugins, ...draftPlugins()];
      const { code, out, err } = await commandLine(`balance ${args} --rate 40 --for 3s --json`, {
        files,
        plugins: sources,
      });
      expect(code, err).toBe(0);
      return JSON.parse(out);
    };
    const served = ({ nodes }: MeasureResult): number[] => ['s1', 's2', 's3'].map((id) => nodes[id]!['served']!);
    const fromFile = await measure('nginx-site.conf');
    const [heavy = 0, light = 0, backup] = served(fromFile);
    expect([Math.round(heavy / light), backup]).toEqual([3, 0]);
    expect(fromFile.warnings).toContainEqual(expect.stringContaining('Line 8, “keepalive 32”, is not modelled'));
    const evenly = served(await measure(''));
    expect(Math.max(...evenly) - Math.min(...evenly)).toBeLessThanOrEqual(2);
  },
);
