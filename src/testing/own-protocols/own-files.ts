/** Small protocol files for the tests of users' protocols. */

/** A file whose protocol has these fields, which begin in line 4. `before` goes in line 2. */
export function ownFile(fields: string, before = ''): string {
  return `import { keyValue, protocol } from 'consensus-lab';\n${before}\nexport default protocol({ name: 'Test', initialState: () => ({ n: 0, data: {} }),\n${fields}\n});\n`;
}

const EXECUTE = `const [data, result] = keyValue.execute(node.state.data, request.command);
  node.state.data = data; node.persist(); node.reply(request, result);`;

/** A key-value store on n1 alone. With the rule `one-copy` off, every server answers from its own copy. */
export function storeFile(fields = '', before = ''): string {
  return ownFile(
    `application: keyValue, persistent: ['data'], rules: { 'one-copy': 'Only n1 answers.' },
request(node, request) {
  if (node.id !== 'n1' && node.enabled('one-copy')) return node.redirect(request, 'n1');
  ${EXECUTE}
}, ${fields}`,
    before,
  );
}

/** The same store without the rule, so that it is not linearizable. */
export function copiesFile(fields = ''): string {
  return ownFile(`application: keyValue, persistent: ['data'], request(node, request) { ${EXECUTE} }, ${fields}`);
}

export const STALE_READ = '100ms request c1>n1 put x 1\n300ms request c2>n2 get x';

/** Its run depends on `Math.random` and `Date.now`, and ends by violating `Drawn` with the numbers that it drew. */
export const DRAWING = {
  source: ownFile(`start(node) { node.setTimer('draw', 10, 20); },
timers: { draw(node) { node.state.n += Math.sin(Math.random()) + Date.now(); node.setTimer('draw', 1 + Math.random() * 50); } },
properties: { Drawn: ({ n1 }) => !n1 || n1.n < 500 || 'drew ' + n1.n },`),
  checksum: '82cf3d20',
  drawn: 'drew 589.3867611221785',
};
