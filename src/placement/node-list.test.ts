import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readNodes } from './nodes.ts';
import { PlacementError } from './placement.ts';
import { errorText } from './strings/strings.ts';

function read(text: string): string {
  try {
    return readNodes(text)
      .map(({ id, weight }) => `${id} ${weight}`)
      .join('; ');
  } catch (error) {
    if (!(error instanceof PlacementError)) throw error;
    return errorText(error, 'en');
  }
}

test.each([
  'cache:\n  - a:11211:3\n  - b:11211\n',
  '---\npools:\n  cache:  # production\n    - "a:11211:3"\n    - \'b:11211\' # spare\n',
  'cache: [a:11211=3, b:11211]',
  '[\n  "a:11211:3",\n  "b:11211"\n]\n',
  '[cache]\r\na:11211 = 3\r\n\r\nb:11211\r\n',
  '1. a:11211:3\n2. b:11211',
  '# libketama\na:11211\t3\nb:11211\t1\n',
  'a:11211   3\nb:11211',
  'a:11211 3 b:11211 1',
  'a:11211,3\nb:11211,1\n,\n',
  'sep=;\n"Weight";"Host";"Port"\n"3";"a";"11211"\n"1";"b";"11211"\n',
  '| server | weight |\n|---|---|\n| a:11211 | 3 |\n| b:11211 | 1 |',
  'Host name\na:11211=3\nb:11211',
  '\ufeffa：11211＝3，b:11211\u00a0',
])('%j lists two nodes, the first of weight 3', (text) => {
  expect(read(text)).toBe('a:11211 3; b:11211 1');
});

test.each([
  ['"my node"=2, "a, b"', 'my node 2; a, b 1'],
  ['[::1]:6379\n[::2]\n2001:db8::', '[::1]:6379 1; [::2] 1; 2001:db8:: 1'],
  ['[[::1]:6379, [::2]]', '[::1]:6379 1; [::2] 1'],
  ['1 2 3:2', '1 1; 2 1; 3 2'],
  ['1 300\n2 100', '1 300; 2 100'],
  ['a 80\nb 20', 'a 80; b 20'],
  ['a,5=1', 'a 1; 5 1'],
  ['server=1\nb', 'server 1; b 1'],
  ['缓存（主）\n缓存（备）', '缓存（主） 1; 缓存（备） 1'],
  ['# nothing\n', ''],
])('%j is read as %s', (text, nodes) => {
  expect(read(text)).toBe(nodes);
});

test.each([
  ['cache:\n- a\nweb:\n- b', "line 3: 'web:' starts a second list"],
  ['all:\n  hosts:\n    a:\n', "line 1: 'all:' cannot be read as a node"],
  ['Our cache\n- a\n- b', "line 1: 'Our cache' has no list marker"],
  ['- host: a\n- host: b', "line 1: 'host: a' cannot be read as a node"],
  ['a: 2\nb: 3', "line 1: 'a: 2' cannot be read as a node"],
  ['a\n\nserver b:80 weight=2;', "line 3: 'server b:80 weight=2;' cannot be read as a node"],
  ['server b:80 weight=2;', "'weight=2' cannot be read as a node"],
  ['10.0.0.1 cache-a\n10.0.0.2 cache-b', "line 1: '10.0.0.1 cache-a' cannot be read as a node"],
  ['a\track1\nb\track2', "line 1: 'a rack1' cannot be read as a node"],
  ['10.0.0.1 11211\n10.0.0.2 11211', 'line 1: 11211 could be a port or a weight'],
  ['name,rack\na,r1', "line 1: 'name,rack' looks like a heading"],
  ['name,weight\na,1\nb,1,5', "line 3: 'b,1,5' does not match the heading"],
  ['Details,Values\nhost,weight\na,2', "line 2: 'host' looks like a heading"],
  ['host,weight\n', "line 1: 'host' looks like a heading"],
  ['a 1\nb 2\nTotal 3', "line 3: 'Total 3' looks like a total"],
  ['a\t#DIV/0!\nb\t2', "line 1: 'a #DIV/0!' cannot be read as a node"],
  ['a;1,5\nb;2', "line 1: '1' is a number among names"],
  ['1,300\n2,100', "line 1: '1,300' cannot be read as a node"],
  ['a\nb 0', "line 2: 'b=0' is not a valid node"],
  ['a:1,5,b', "'5' is a number among names"],
  ['10.0.0.1:11211,300', "'300' is a number among names"],
  ['cache 6', "'cache 6' cannot be read as a node"],
  ['a, b c', "'b c' cannot be read as a node"],
  ['a,b:50%', "'b:50%' cannot be read as a node"],
  ['{"nodes": ["a", "b"], "port": 1}', 'cannot be read as a node'],
  ['a\nb\u200b', 'line 2:'],
])('%j is refused', (text, message) => {
  expect(read(text)).toContain(message);
});

test('a list is read as meant or refused, whatever its heading, markers and separators', async () => {
  const layout = fc.record({
    heading: fc.constantFrom('', 'cache:\n', '[cache]\n', 'Our servers\n', 'host,weight\n', '# cache\n'),
    marker: fc.constantFrom('', '- ', '  * ', '1) '),
    beforeWeight: fc.constantFrom(':', '=', ' ', '\t', ',', ';', ': ', ' = ', ' | ', ' weight='),
    end: fc.constantFrom('\n', '\r\n', ',\n', ' \n\n'),
  });
  let accepted = 0;
  await fc.assert(
    fc.property(layout, ({ heading, marker, beforeWeight, end }) => {
      const result = read(`${heading}${marker}a${beforeWeight}2${end}${marker}b${beforeWeight}3${end}`);
      if (result === 'a 2; b 3') accepted += 1;
      else expect(result).toMatch(/^line \d: /);
    }),
    { numRuns: 300 },
  );
  expect(accepted).toBeGreaterThan(100);
});
