/** A protocol whose servers count the requests of clients, and store nothing. `onAdd` is line 8. */
export function counterSource(onAdd = 'node.state.count += 1;', fields = ''): string {
  return `import { keyValue, protocol } from 'consensus-lab';
export default protocol({
  name: 'Counter', application: keyValue, initialState: () => ({ count: 0 }),
  scenarios: { 'Two commands': { plan: '100ms request c1>n1 put x 1\\n300ms request c2>n1 put x 1', until: 500 } },
  request(node, request) { node.send(node.servers, { type: 'Add' }); node.reply(request); },
  messages: {
    Add(node) {
      ${onAdd}
    },
  },
  ${fields}
});
`;
}
