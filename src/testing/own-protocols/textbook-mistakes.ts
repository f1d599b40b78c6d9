/** Two textbook mistakes for each example, and for three protocols that are not examples. They measure plain `verify`. */
import { EXAMPLE_IDS, exampleSource } from '#hosts/own/examples.ts';
import abd from '#protocols/own/testdata/abd.txt?raw';
import outbox from '#protocols/own/testdata/outbox.txt?raw';
import ricartAgrawala from '#protocols/own/testdata/ricart-agrawala.txt?raw';

type Edit = readonly [correct: string, wrong: string];

const LOCAL_READ =
  "if (request.command.op === 'get') return node.reply(request, keyValue.execute(state.data, request.command)[1]);";

const EDITS: { readonly [protocol: string]: { readonly [mistake: string]: Edit } } = {
  broadcast: {
    'does not relay': ['node.send(node.others,', 'if (arguments[2] === node.id) node.send(node.others,'],
    'remembers only the last message': ['delivered.every(', 'delivered.slice(-1).every('],
  },
  'primary-backup': {
    'acknowledges before it syncs': [
      "node.persist();\n      node.send('n1', { type: 'Copied', version }, `version ${version}`);",
      "node.send('n1', { type: 'Copied', version }); node.persist();",
    ],
    'reads locally': ['const [data, result] =', `${LOCAL_READ} const [data, result] =`],
  },
  chain: {
    'replies at the head': ['if (!isRead) return append(', 'if (!isRead) append('],
    'serves at once after a restart': ['if (!ready) return node.redirect(request, null);', ''],
  },
  paxos: {
    'forgets its promise': ["persistent: ['promised', ", 'persistent: ['],
    'adopts the lowest proposal': ['b.ballot - a.ballot', 'a.ballot - b.ballot'],
  },
  raft: {
    'forgets its vote': ["'currentTerm', 'votedFor', 'log'", "'currentTerm', 'log'"],
    'reads locally': ['state.log.push({', `${LOCAL_READ} state.log.push({`],
  },
  viewstamped: {
    'takes the longest log': ['b.view - a.view || ', ''],
    'follows an old primary': [' || view < state.view) return;', ') return;'],
  },
  pbft: {
    'skips the commit phase': [" && hasQuorum(node, 'Commit', state.commitIndex + 1)", ''],
    'ignores digests': [
      'votes[slot]?.includes(`${vote} ${id}`)',
      'votes[slot]?.some((one) => one.startsWith(`${phase} ${view}`) && one.endsWith(id))',
    ],
  },
  kafka: {
    'truncates at the high watermark': ["node.enabled('leader-epochs')", 'false'],
    'rejoins the ISR too early': [' && offset >= commitIndex && offset >= epochStart', ''],
  },
  'chandy-lamport': {
    'records a link after its marker': ['!node.state.awaited.includes(from)', 'node.state.awaited.length === 0'],
    'uses links that reorder': ['fifo: true,', ''],
  },
  bully: {
    'waits for the winner forever': [
      'if (!node.state.electing) return;\n      awaitLeader(node);',
      "if (!node.state.electing) return; node.cancelTimer('answer');",
    ],
    'does not watch the leader': [
      'electing: false });\n      awaitLeader(node);',
      "electing: false }); awaitLeader(node); node.cancelTimer('election');",
    ],
  },
  counter: {
    'overwrites counts': ["node.enabled('merge-max')", 'false'],
    'shares one count': ['counts[node.id] = (counts[node.id] ?? 0) + 1', 'counts.n1 = (counts.n1 ?? 0) + 1'],
  },
  abd: {
    'does not write back': ["if (command !== 'read')", "if (command === 'read') return finish(node, id);"],
    'stores older values': ['if (newer(tag, node.state.tag))', ''],
  },
  outbox: {
    'writes order and outbox separately': ['orders.push(id);', 'orders.push(id); node.persist();'],
    'writes charge and key separately': ['charges++;', 'charges++; node.persist();'],
  },
  'ricart-agrawala': {
    'defers on a tie': ['s.stamp === stamp && node.id < from', 's.stamp === stamp'],
    'yields on a tie': ['s.stamp === stamp && node.id < from', 'false'],
  },
};

export const CORRECT_FILES: { readonly [protocol: string]: string } = {
  ...Object.fromEntries(await Promise.all(EXAMPLE_IDS.map(async (id) => [id, await exampleSource(id)]))),
  abd,
  outbox,
  'ricart-agrawala': ricartAgrawala,
};

/** The sources, by names such as `abd: does not write back`. */
export const WRONG_FILES: { readonly [name: string]: string } = Object.fromEntries(
  Object.entries(EDITS).flatMap(([protocol, edits]) =>
    Object.entries(edits).map(([mistake, [correct, wrong]]) => {
      const source = CORRECT_FILES[protocol]!;
      if (!source.includes(correct)) throw new Error(`${protocol} no longer contains ${correct}`);
      return [`${protocol}: ${mistake}`, source.replaceAll(correct, () => wrong)];
    }),
  ),
);
