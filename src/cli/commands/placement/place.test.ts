/** Tests `place`, `move` and `schemes`: JSON documents, text tables, key files and error messages. */
import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { VECTORS_ABSENT, vectors } from '#testing/real-systems/vectors.ts';
import type { MoveDocument, PlaceDocument } from '#cli/documents.ts';
import { cli } from '#cli/strings/strings.ts';

interface Files {
  [path: string]: string;
}

const FILES: Files = { 'keys.txt': 'alpha\nbeta\ngamma\n', 'none.txt': '', '-': 'x\ny' };

const call = (line: string, files: Files = FILES) => commandLine(line, { files });

async function documentOf<D>(line: string, files?: Files): Promise<D> {
  const { code, out, err } = await call(`${line} --json`, files);
  expect([code, err]).toEqual([0, '']);
  return JSON.parse(out) as D;
}

const placed = (line: string, files?: Files) => documentOf<PlaceDocument>(`place ${line}`, files);

describe('place', () => {
  test('the document has the documented fields, with replicas and points only on request', async () => {
    const all = await placed('ring --nodes a:2,b,c --keys keys.txt --replicas 2 --points --set points=3');
    const failed = await placed('kafka --nodes a,b --down b --keys keys.txt');
    const slotted = await placed('redis --nodes a,b,c --keys keys.txt');
    expect(Object.keys({ ...all, ...failed, ...slotted }).toSorted()).toEqual(
      Object.keys(cli.help.placeFields).toSorted(),
    );
    expect(all).toMatchObject({ scheme: 'ring', settings: { hash: 'xxh64', points: 3 } });
    expect(Object.keys(all.measures)).toEqual(['maxOverMean', 'cv', 'efficiency', 'memory', 'probes']);
    expect(all.points).toHaveLength(12);
    expect(all.points!.map(([position]) => BigInt(position))).toEqual(
      all.points!.map(([position]) => BigInt(position)).toSorted((a, b) => (a < b ? -1 : 1)),
    );
    for (const key of ['alpha', 'beta', 'gamma'])
      expect(all.replicas![key]).toEqual([all.owners[key], expect.any(String)]);
    const bare = await placed('ring --nodes a,b --keys keys.txt');
    expect([bare.replicas, bare.points]).toEqual([undefined, undefined]);
  });

  sweep(SCHEMES.filter(({ singleCopy }) => !singleCopy).map(({ id }) => id))(
    '%s places every key on a node that is up, which is also its first replica',
    async (scheme) => {
      const { owners, replicas, measures, points } = await placed(
        `${scheme} --nodes a,b,c --down b --keys keys.txt --replicas 3 --points`,
      );
      for (const [key, owner] of Object.entries(owners))
        expect([['a', 'c'].includes(owner!), replicas![key]!.toSorted(), replicas![key]![0]]).toEqual([
          true,
          ['a', 'c'],
          owner,
        ]);
      expect(measures.maxOverMean).toBeGreaterThanOrEqual(1);
      expect(points === null).toBe(scheme === 'rendezvous');
    },
  );

  test('keys may be prototype names, digits or quoted, and may contain a lone carriage return', async () => {
    const { code, out, err } = await commandLine('place jump --nodes __proto__,toString --keys k --replicas 1 --json', {
      files: { k: '__proto__\ntoString\n7\n" a "\n""\n\nb\rc\n7\n' },
    });
    expect([code, err]).toEqual([0, '']);
    const { owners, loads } = JSON.parse(out) as PlaceDocument;
    expect(Object.keys(owners).toSorted()).toEqual(['', ' a ', '7', '__proto__', 'b\rc', 'toString']);
    expect(new Set(Object.values(owners)).size).toBeLessThanOrEqual(2);
    expect(Object.keys(loads)).toEqual(['__proto__', 'toString']);
    expect(Object.values(loads).reduce((sum, load) => sum + load, 0)).toBe(7);
  });

  test.each(['user:1\r\nb\r\n', 'user:1\r\nb\n', 'user:1\r\nb', 'user:1\r\nb\r', 'user:1\rb\r'])(
    'the line breaks in %j are not part of a key',
    async (k) => {
      const { out, err } = await commandLine('place redis --nodes a,b,c --keys k --json', { files: { k } });
      const { slots, owners } = JSON.parse(out) as PlaceDocument;
      expect([slots, owners['user:1'], err]).toEqual([{ 'user:1': 10_778, b: 3_300 }, 'b', '']);
      const moved = await documentOf<MoveDocument>('move redis --from a --to b --keys k', { k });
      expect(Object.keys(moved.keys)).toEqual(['user:1', 'b']);
    },
  );

  test('keys can come from stdin, lack a final newline, or be absent', async () => {
    expect(Object.keys((await placed('mod --nodes a --keys -')).owners)).toEqual(['x', 'y']);
    expect((await placed('mod --nodes a --keys none.txt')).owners).toEqual({});
    expect((await placed('redis --nodes a --keys k', { k: '\n' })).owners).toEqual({});
  });

  test('a repeated key belongs to its first node, even if bounded loads send the repeat elsewhere', async () => {
    const { owners, replicas, loads } = await placed('bounded --nodes a,b,c --set epsilon=0.01 --keys k --replicas 1', {
      k: 'x\nx\nx\ny\n',
    });
    expect([owners['x'], owners['y']]).toEqual([replicas!['x']![0], replicas!['y']![0]]);
    expect(Object.values(loads).every((load) => load <= 2)).toBe(true);
  });

  test('replicas are spread across racks and zones where possible', async () => {
    const { replicas } = await placed(
      'rendezvous --nodes a,b,c,d --racks a=r1,b=r1,c=r2,d=r2 --keys keys.txt --replicas 2',
    );
    for (const [first, second] of Object.values(replicas!)) expect('ab'.includes(first!)).toBe(!'ab'.includes(second!));
    const zoned = await placed('rendezvous --nodes a,b,c --zones a=z1,b=z1,c=z2 --keys keys.txt --replicas 2');
    for (const nodes of Object.values(zoned.replicas!)) expect(nodes).toContain('c');
    const together = await placed(
      'rendezvous --nodes a,b,c,d --racks a=r1,b=r1,c=r2,d=r2 --apart nothing --keys k --replicas 2',
      { k: Array.from({ length: 20 }, (_, i) => `k${i}`).join('\n') },
    );
    expect(Object.values(together.replicas!).some((nodes) => nodes.join('') === 'ab' || nodes.join('') === 'ba')).toBe(
      true,
    );
  });

  test('keys have no owner if no node is up', async () => {
    expect(await placed('maglev --nodes a --down a --keys - --replicas 2')).toMatchObject({
      owners: { x: null, y: null },
      replicas: { x: [], y: [] },
      loads: { a: 0 },
    });
  });

  test('--hash and --set change the settings, and a scheme that ignores weights warns on stderr', async () => {
    expect((await placed('jump --nodes a,b --hash md5 --keys -')).settings).toEqual({
      hash: 'md5',
      keys: 'auto',
    });
    expect((await placed('jump --nodes n0,n1,n2,n3,n4,n5,n6,n7,n8,n9 --keys k', { k: '1\n2\n3' })).owners).toEqual({
      1: 'n6',
      2: 'n6',
      3: 'n8',
    });
    expect(await call('place jump --nodes a:2,b --keys - --json')).toMatchObject({
      code: 0,
      err: 'consensus-lab place: jump ignores weights',
    });
  });

  test('--points lists the slots of a Maglev table as Envoy fills them', async () => {
    const { points } = await placed(
      'maglev-envoy --nodes 127.0.0.1:90,127.0.0.1:91,127.0.0.1:92,127.0.0.1:93,127.0.0.1:94,127.0.0.1:95 --set size=7 --points --keys none.txt',
    );
    expect(points!.map(([, node]) => node.slice(-1)).join(' ')).toBe('2 4 0 1 5 0 3');
  });

  test.skipIf(VECTORS_ABSENT)('keys are placed where nginx placed them (skipped without ../shared)', async () => {
    const rows = vectors('nginx_consistent_crc32');
    const { owners } = await placed('nginx --nodes 127.0.0.1:19001,127.0.0.1:19002,127.0.0.1:19003 --keys k', {
      k: rows.map(([key]) => key).join('\n'),
    });
    for (const [key, , peer] of rows) expect(owners[key!]).toBe(`127.0.0.1:1900${'abc'.indexOf(peer!) + 1}`);
  });

  test('the text report lists the keys, the nodes and the measures', async () => {
    const { out } = await call('place mod --nodes a,b --keys k --hash crc32 --replicas 2', {
      k: 'alpha\nbeta\n" a"\n',
    });
    expect(out).toBe(
      [
        'Hash mod N: A key goes to server number hash(key) mod N. (hash=crc32, bits=all)',
        '',
        'alpha  a b',
        'beta   b a',
        '" a"   b a',
        '',
        'a  owns 1 key, 33.33%   stores 3 keys, 100%',
        'b  owns 2 keys, 66.67%  stores 3 keys, 100%',
        '',
        'stored copies: max/mean 1.000',
        'owners: max/mean 1.333, coefficient of variation 0.3333, efficiency 0.750; 0 bytes, 1 probe per lookup',
        '',
      ].join('\n'),
    );
    const many = await call('place mod --nodes a,b --keys k', {
      k: Array.from({ length: 30 }, (_, i) => `k${i}`).join('\n'),
    });
    expect(many.out).toContain('\n… 10 more; use --json to list them all\n');
  });
});

describe('move', () => {
  const KEYS = { k: Array.from({ length: 2000 }, (_, i) => `key-${i}`).join('\n') };

  test('the document has the documented fields', { tags: 'slow' }, async () => {
    const document = await documentOf<MoveDocument>('move jump --from a,b,c --to a,b,c,d --keys k', KEYS);
    const failed = await documentOf<MoveDocument>('move kafka --from a,b --down b --replicas 2 --keys keys.txt');
    const given = await documentOf<MoveDocument>('move ring --ring-size 8 --from 0 --to 0,4 --keys 3 --replicas 2');
    expect(Object.keys({ ...failed, ...given }).toSorted()).toEqual(Object.keys(cli.help.moveFields).toSorted());
    expect(document).toMatchObject({
      scheme: 'jump',
      least: 0.25,
      modulo: expect.closeTo(0.75, 1),
      fromSurvivors: document.moved,
    });
    expect(Object.keys(document.keys)).toHaveLength(document.moved);
    expect(new Set(Object.values(document.keys).map(([, to]) => to))).toEqual(new Set(['d']));
    expect(document.pairs.reduce((sum, { keys }) => sum + keys, 0)).toBe(document.moved);
    expect(document.share).toBe(document.moved / 2000);
  });

  test('move handles a node that leaves, fails or changes weight', async () => {
    const left = await documentOf<MoveDocument>('move rendezvous --from a,b,c --to a,b --keys k', KEYS);
    const failed = await documentOf<MoveDocument>('move rendezvous --from a,b,c --down c --keys k', KEYS);
    expect([left.fromSurvivors, failed]).toEqual([0, left]);
    const heavier = await documentOf<MoveDocument>('move rendezvous --from a:1,b --to a:3,b --keys k', KEYS);
    expect(heavier).toMatchObject({ least: 0.25, modulo: 0, pairs: [{ from: 'b', to: 'a' }] });
  });

  test.each(['a,b,c,d', 'a,c', 'a,b,d'])('hash %% n is measured on the same keys, from a,b,c to %s', async (to) => {
    const files = { k: 'abcdefghijkl'.split('').join('\n') };
    const mod = await documentOf<MoveDocument>(`move mod --from a,b,c --to ${to} --keys k`, files);
    const ring = await documentOf<MoveDocument>(`move ring --from a,b,c --to ${to} --keys k`, files);
    expect(mod.moved).toBeGreaterThan(0);
    expect([mod.modulo, ring.modulo]).toEqual([mod.moved / 12, mod.moved / 12]);
  });

  test('stateful schemes start from the previous placement', async () => {
    const { share, fromSurvivors, pairs } = await documentOf<MoveDocument>(
      'move redis --from a,b,c --to a,b,c,d --keys k',
      KEYS,
    );
    expect(share).toBeLessThan(0.3);
    expect(pairs.every(({ to }) => to === 'd')).toBe(true);
    expect(fromSurvivors).toBe(pairs.reduce((sum, { keys }) => sum + keys, 0));
  });

  test('the text report lists the keys, the pairs of nodes and a summary', async () => {
    const { out } = await call('move seed-md5 --from a,b --to a,b,c --keys keys.txt');
    expect(out).toMatch(
      /^(?:\w+ +[ab] -> [abc]\n)+\n(?:[ab] -> [abc] {2}\d\n)+\nseed-md5 moves \d of 3 keys, [\d.]+%; the minimum for a load proportional to weight is 33\.33%, and hash % n over the running nodes would move [\d.]+%; \d moved away from a node that is still in service\n$/,
    );
    expect((await call('move mod --from a --to a --keys -')).out).toBe(
      'mod moves 0 of 2 keys, 0%; the minimum for a load proportional to weight is 0%; 0 moved away from a node that is still in service\n',
    );
  });
});

test('schemes lists every scheme with its settings and description', { tags: 'slow' }, async () => {
  const { schemes } = await documentOf<{
    readonly schemes: readonly {
      readonly id: string;
      readonly name: string;
      readonly settings: readonly { readonly title: string }[];
    }[];
  }>('schemes');
  expect(schemes.map(({ id, settings }) => [id, settings.length])).toEqual(
    SCHEMES.map(({ id, settings }) => [id, settings.length]),
  );
  expect((await call('schemes')).out.split('\n')).toHaveLength(SCHEMES.length + 1);
  expect((await call('help nodes')).out).toContain('10.0.1.1:11211 has weight 600');
  expect((await call('help document')).out).toMatch(/\nplace\n {2}scheme +\S[^]*\nmove\n {2}scheme +\S/);
});

test.each<readonly [line: string, answer: string]>([
  ['place', `consensus-lab place: no scheme was given; use one of: ${SCHEMES.map(({ id }) => id).join(', ')}`],
  [
    'place pie --nodes a --keys keys.txt',
    `consensus-lab place: unknown scheme 'pie'; use one of: ${SCHEMES.map(({ id }) => id).join(', ')}`,
  ],
  ['place mod a --nodes a --keys keys.txt', "consensus-lab place: unexpected argument 'a'; only a scheme is expected"],
  ['place mod --keys keys.txt', 'consensus-lab place: --nodes is missing'],
  ['place mod --nodes a', 'consensus-lab place: --keys is missing'],
  ['place mod --nodes a --keys no.txt', 'consensus-lab place: no.txt: no such file'],
  [
    'place mod --nodes a,,b --keys keys.txt',
    'consensus-lab place: --nodes: a node name is missing; write the list like a,b:2,10.0.1.1:11211:600',
  ],
  [
    'place mod --nodes a=x --keys keys.txt',
    "consensus-lab place: --nodes: 'a=x' is not a valid node; write NAME, NAME:WEIGHT or NAME=WEIGHT, with a weight above 0",
  ],
  [
    'place mod --nodes a:0 --keys keys.txt',
    "consensus-lab place: --nodes: 'a:0' is not a valid node; write NAME, NAME:WEIGHT or NAME=WEIGHT, with a weight above 0",
  ],
  ['place mod --nodes a,a --keys keys.txt', "consensus-lab place: two nodes are named 'a'"],
  [
    'place mod --nodes a --hash sha3 --keys keys.txt',
    expect.stringMatching(/^consensus-lab place: 'sha3' is not a valid value for hash; /) as string,
  ],
  ['place mod --nodes a --set x --keys keys.txt', "consensus-lab place: --set: 'x' is not valid; write key=value"],
  [
    'place mod --nodes a --set x=1 --keys keys.txt',
    "consensus-lab place: there is no setting 'x'; use one of: hash, bits",
  ],
  ['place redis --nodes a --hash md5 --keys keys.txt', 'consensus-lab place: redis has no settings'],
  [
    'place maglev --nodes a --set size=8 --keys keys.txt',
    'consensus-lab place: 8 is not a prime number, and a table of that size would never fill',
  ],
  [
    'place jump --nodes a --set keys=numbers --keys keys.txt',
    "consensus-lab place: 'alpha' is not a valid numeric key for jump hash; use a whole number below 2^64",
  ],
  ['place mod --nodes a --racks b=r --keys keys.txt', "consensus-lab place: --racks: unknown node 'b'; use one of: a"],
  [
    'place mod --nodes a --zones a --keys keys.txt',
    "consensus-lab place: --zones: 'a' is not a valid assignment; write NAME=RACK",
  ],
  ['place mod --nodes a --down b --keys keys.txt', "consensus-lab place: --down: unknown node 'b'; use one of: a"],
  [
    'place mod --nodes a --replicas 0 --keys keys.txt',
    "consensus-lab place: --replicas: '0' is not a whole number from 1 to 999999",
  ],
  [
    'place mod --nodes a --apart row --keys keys.txt',
    "consensus-lab place: --apart: unknown value 'row'; use one of: nothing, rack, zone, hdfs",
  ],
  [
    'place mod --nodes a --from b --keys keys.txt',
    expect.stringMatching(/^consensus-lab place: unknown option '--from'; use one of: --nodes, --keys, /) as string,
  ],
  ['move mod --to a --keys keys.txt', 'consensus-lab move: --from is missing'],
  [
    'move mod --from a --keys keys.txt',
    'consensus-lab move: specify --to or --down; otherwise the nodes do not change',
  ],
  ['move mod --from a --to b --down a --keys keys.txt', "consensus-lab move: --down: unknown node 'a'; use one of: b"],
  ['schemes x', "consensus-lab schemes: unexpected argument 'x'; only --json is expected"],
])('%s exits with 2', async (line, answer) => {
  const { code, out, err } = await call(line);
  expect([code, out]).toEqual([2, '']);
  expect(err).toEqual(answer);
});
