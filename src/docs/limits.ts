/** Generates the page on limits from the constants in the code. */
import { MOST_FIGURE_ROUNDS } from '#app/play/diagram/figure.ts';
import { MAX_LENGTH as ITF_LENGTH } from '#app/site/exports/itf.ts';
import { MAX_LENGTH as MERMAID_LENGTH } from '#app/site/exports/mermaid-text.ts';
import { LARGEST_FILE } from '#app/site/files/file-text.ts';
import { MAX_STORED_MB } from '#app/run/stored-size.ts';
import { MAX_TYPED_ENTRIES } from '#app/play/start/draft.ts';
import { FILE_LIMIT } from '#app/share/file.ts';
import { LINK_LIMITS } from '#app/share/codec.ts';
import { REMARK_LIMITS } from '#app/share/remark-lines.ts';
import {
  MAX_CONFIG_BYTES,
  MAX_FILE_SERVERS,
  MAX_INCLUDED_BYTES,
  MAX_POOL_SERVERS,
  MAX_RUN_SERVERS,
} from '#balancing/limits.ts';
import { MAX_NESTING } from '#base/nesting.ts';
import { TIME_LIMIT_SECONDS } from '#checks/histories/limits.ts';
import { MOST_OPERATIONS } from '#checks/histories/read.ts';
import { DEFAULT_CONFIGURATIONS } from '#checks/linearizability/check.ts';
import { MOST_SEARCH_BYTES } from '#checks/linearizability/part.ts';
import { TRACE_LIMITS } from '#checks/traces/limits.ts';
import { MAX_EVENTS as MAX_TEST_EVENTS } from '#checks/verify/verify.ts';
import { PIPELINE_LIMITS } from '#chunking/pipeline.ts';
import { MOST_TEXT } from '#cli/commands/attach/live/live-run.ts';
import { LONGEST_START_MS } from '#cli/commands/attach/live/program.ts';
import { LINES_PER_SECOND, LONGEST_LINE } from '#cli/commands/attach/process/lines.ts';
import { MEGABYTE, SANDBOX_LIMITS } from '#hosts/own/limits.ts';
import { LOAD_LIMITS } from '#model/load/load.ts';
import { MAX_INITIAL_ENTRIES, MAX_LISTED_ENTRIES, MAX_SEARCHED_ENTRIES, MAX_SNAPSHOT_INDEX } from '#model/start.ts';
import { LIMITS } from '#model/world.ts';
import { PLAN_LIMITS } from '#placement/lab/plan.ts';
import { MOST_CLIENTS, MOST_PROGRAMS } from '#protocols/attached/node/names.ts';
import { MAX_BALANCERS } from '#protocols/balancer/node/settings.ts';
import { FLOOD } from '#protocols/own/verify/properties.ts';
import { MAX_VALUES_PER_KEY } from '#protocols/shared/conflicts/text/planned-requests.ts';
import { MAX_COPIES as MAX_REPEATED_STEPS } from '#app/play/steps/edit.ts';
import { STORAGE_LIMITS } from '#app/site/address/stored-work.ts';
import { MAX_MARKS } from '#app/work/work.ts';
import { MOST_OPERATIONS as MAX_PER_TRANSACTION } from '#protocols/shared/transactions/text/commands.ts';
import { MAX_COPIES, MAX_NODES, MAX_ROUTERS, MAX_SHARDS } from '#protocols/store/node/settings.ts';
import { page, table } from './markdown.ts';

const number = (value: number): string => value.toLocaleString('en');

const RUNS = [
  ['servers, except in the subjects below', `1 to ${LIMITS.servers}`, 'refused'],
  ['load balancing', `${MAX_RUN_SERVERS} servers and ${MAX_BALANCERS} balancers`, 'refused'],
  [
    'the whole store',
    `${MAX_SHARDS} shards, ${MAX_COPIES} copies per shard, ${MAX_ROUTERS} routers and ${MAX_NODES} nodes in all`,
    'refused',
  ],
  ['the file store', 'see [its limits](../file-store.md#limits)', 'refused'],
  ['clients', `0 to ${LIMITS.clients}`, 'refused'],
  ['messages in flight', number(LIMITS.packets), 'additional messages are lost, with the limit as the reason'],
  [
    'messages that wait for one paused node or on one link',
    `${number(LIMITS.buffer)}, or fewer if the network is nearly full`,
    'additional messages are lost, or their connection is reset, where real TCP would block the sender',
  ],
  ['operations in one transaction', number(MAX_PER_TRANSACTION), 'refused'],
  ['effects in one step of a node', number(LIMITS.effects), 'the node crashes with an error'],
  ['events in a run', number(LIMITS.moments), 'the run ends, and a command exits with 4'],
  ['siblings that a new plan gives one key of the hash ring', number(MAX_VALUES_PER_KEY), 'refused'],
  ['different elements that a new plan uses in one multi-primary set', number(MAX_VALUES_PER_KEY), 'refused'],
];

const GROWTH = [
  'A write costs about the same however many keys there are, with these exceptions:',
  '',
  '- A message about a key carries all its siblings, or all elements of its set, so the cost of a write grows with their number. Saved runs depend on the contents of these messages. On the hash ring, every write adds a sibling unless its client has read the key first.',
  '- The hash ring’s trees have a fixed number of leaves. Anti-entropy hashes and exchanges all keys under a leaf that has changed, which matters from a few thousand keys on.',
  '- A fuzzy snapshot of ZAB takes one event for each key, so snapshots add more events to a run as the keys grow. Saved runs depend on these events.',
  '- The sharded store never compacts its logs, and copies a group’s log for each new entry, which matters from several thousand entries on.',
  '',
  'For each entry or transaction that was never decided, `ask` goes through the whole run. For each ZAB proposal, it goes through all epochs.',
].join('\n');

const CRASHES = 'the server crashes with an error';

const OWN = [
  ['the file', `${number(SANDBOX_LIMITS.sourceChars)} characters`, 'refused'],
  [
    'one call into the code',
    `${number(SANDBOX_LIMITS.operations)} jumps and calls, or ${SANDBOX_LIMITS.callMs / 1_000} s`,
    `${CRASHES}; after one call has run out of time, later ones get less`,
  ],
  [
    'one call in `verify`, or when the page tries a run',
    `${SANDBOX_LIMITS.deadlineSeconds} s`,
    'the worker is terminated',
  ],
  ['one call in any other command', `${SANDBOX_LIMITS.watchdogSeconds} s`, 'the command ends with exit code 1'],
  [
    'memory and stack',
    `${SANDBOX_LIMITS.memoryBytes / MEGABYTE} MB and ${SANDBOX_LIMITS.stackBytes / 1_024} KB`,
    CRASHES,
  ],
  ['the state and messages of one step', `${number(SANDBOX_LIMITS.answerChars)} characters`, CRASHES],
  [
    'traffic',
    `${number(LIMITS.packets)} messages in flight, or ${FLOOD.perMs} events per ms after ${number(FLOOD.events)} events`,
    'the property `NoFlood` is violated, and commands end the run',
  ],
  ['events in one run of a test', number(MAX_TEST_EVENTS), 'the test fails'],
  ['the stored states of a run in the page', `${MAX_STORED_MB} MB`, 'the run stops'],
];

const ATTACHED = [
  ['programs', `1 to ${MOST_PROGRAMS}`, 'refused'],
  ['clients', `1 to ${MOST_CLIENTS}`, 'refused'],
  ['time to reply to `init`', `${LONGEST_START_MS / 1_000} s`, 'exit code 2'],
  ['a line', `${number(LONGEST_LINE)} characters`, 'the line is dropped'],
  ['output rate of a program', `${number(LINES_PER_SECOND)} lines per second`, 'the program blocks on its pipe'],
  ['total program output in a run', `${number(MOST_TEXT)} characters`, 'the run ends'],
  ['messages in flight', number(LIMITS.packets), 'the run ends'],
];

const HISTORIES = [
  ['operations in a history', number(MOST_OPERATIONS), 'refused'],
  [
    'search budget for a history, unless `--budget` is given',
    `${number(DEFAULT_CONFIGURATIONS)} configurations`,
    'the verdict is unknown',
  ],
  [
    'time for `check` after it has read a history, unless `--budget` is given',
    `${TIME_LIMIT_SECONDS} s`,
    'the verdict is unknown, unless a violation has been found',
  ],
  ['memory for the search of one key', `about ${MOST_SEARCH_BYTES / 1_000_000} MB`, 'the verdict is unknown'],
];

const CONFIGURATIONS = [
  ['an nginx or HAProxy file', `${MAX_CONFIG_BYTES / 1_000_000} MB`, 'refused before it is read'],
  ['text that the includes of an `nginx -T` dump expand to', `${MAX_INCLUDED_BYTES / 1_000_000} MB`, 'refused'],
  ['servers in a pool', number(MAX_POOL_SERVERS), 'refused'],
  ['servers in an HAProxy file', number(MAX_FILE_SERVERS), 'refused'],
  ['servers in a pool that is put under load', number(MAX_RUN_SERVERS), 'only its picks are shown'],
];

const PIPELINE = [
  ['files', number(PIPELINE_LIMITS.files), 'refused before they are read'],
  ['total size of the files', `${PIPELINE_LIMITS.bytes / 1_000_000} MB`, 'refused before they are read'],
  ['total size divided by the chunk size', number(PIPELINE_LIMITS.chunks), 'a larger chunk size is used'],
  ['text in the editor', `${number(PIPELINE_LIMITS.typedCharacters)} characters`, 'refused'],
];

const MEASURED = [
  ['request rate', `${number(LOAD_LIMITS.rate)} per second`, 'refused'],
  ['users', number(LOAD_LIMITS.users), 'refused'],
  ['duration', `${number(LOAD_LIMITS.durationMs / 1_000)} s`, 'refused'],
  ['requests in a run', number(LOAD_LIMITS.requests), 'refused if the rate is steady; otherwise the run stops'],
  ['open or queued requests', number(LOAD_LIMITS.backlog), 'the run stops'],
  [
    'requests and events in one second',
    `${number(LOAD_LIMITS.requestsPerSecond)} and ${number(LOAD_LIMITS.eventsPerSecond)}`,
    'the run stops',
  ],
  [
    'messages waiting for one node, such as a paused one',
    number(LOAD_LIMITS.inbox),
    'further ones are lost, with a warning',
  ],
  ['marks for servers that leave a pool or return', number(LOAD_LIMITS.healthMarks), 'later changes are only counted'],
];

const SEARCH_GROWTH = [
  'Checking a history takes about ten times as long for ten times as many operations, with these exceptions:',
  '',
  '- Checking linearizability is NP-complete. The search grows exponentially with the number of operations that overlap, and an operation of unknown outcome overlaps all later ones. Writes of unknown outcome to a register or a key do not count if nothing reads their value.',
  '- The searches for sequential, causal and PRAM consistency cannot use real time or treat keys separately, so they suit only short histories. A long history that is linearizable does not need them.',
].join('\n');

const MEMORY = [
  'The commands and the library stop before Node runs out of memory, once their data would fill 70% of the heap’s old space. A library function counts only the room that its caller has left. To allow more, set `NODE_OPTIONS=--max-old-space-size=8000`.',
  '',
  table(
    ['work', 'when the heap is nearly full'],
    [
      ['reading a file, or a history for `judge`', 'refused'],
      ['a plan, which needs about 1 KB per line and 64 bytes per character', 'refused before it runs'],
      ['placing keys, at about 250 bytes per key and 100 per replica', 'refused'],
      ['playing a new run', 'refused'],
      ['model checking', 'the search ends without a verdict; with `--liveness`, it is refused'],
      ['checking a history', 'the verdict is unknown, unless a violation has been found'],
      [
        'keeping every event of a run, as `--rounds`, `--html`, `ask`, `compare`, `trace` and `check` do',
        'refused; `run` and `replay` alone keep no events of a long run',
      ],
    ],
  ),
].join('\n');

const LINKS = [
  ['length of a link', `${number(LINK_LIMITS.safe)} characters`, 'the page warns that the link is long'],
  ['length of a long link', `${number(LINK_LIMITS.long)} characters`, 'the page offers a web page or a file instead'],
  [
    'runs in one link or file, remarks per run, and characters in a title',
    `${REMARK_LIMITS.runs}, ${REMARK_LIMITS.remarks} and ${REMARK_LIMITS.title}`,
    'only the first run opens, without its remarks',
  ],
  [
    'steps of Undo',
    `${number(MAX_MARKS)}, and after a reload as many as fit in ${(2 * STORAGE_LIMITS.workspace) / 1000} KB`,
    'the oldest are dropped',
  ],
  [
    'stored work of one tab',
    `${(2 * STORAGE_LIMITS.tab) / 1_000_000} MB`,
    'Back opens the oldest runs from their addresses, without their other branches',
  ],
  ['steps that one use of *Repeat* adds', number(MAX_REPEATED_STEPS), 'refused'],
  ['decompressed size of a link, also in a saved web page', `${number(LINK_LIMITS.inflated)} bytes`, 'refused'],
  [
    'entries in an initial log',
    `${number(MAX_INITIAL_ENTRIES)}, or ${number(MAX_TYPED_ENTRIES)} in the editor`,
    'refused',
  ],
  [
    'the same for a search of `ask`',
    `${number(MAX_SEARCHED_ENTRIES.perLog)}, and ${number(MAX_SEARCHED_ENTRIES.total)} in all; ${MAX_LISTED_ENTRIES} uncommitted without a question`,
    'the search is refused',
  ],
  ['entries before the end of a Raft log', number(MAX_SNAPSHOT_INDEX), 'refused'],
  ['a run or scenario', `${number(FILE_LIMIT)} characters`, 'refused'],
  ['any file', `${number(LARGEST_FILE / 1_000_000)} MB`, 'refused before it is read, or while it is unpacked'],
  ['nesting depth in a link, scenario, history or trace', `${MAX_NESTING} levels`, 'refused'],
];

export function limitsPage(): string {
  const heads = ['what', 'limit', 'when exceeded'];
  return page('Limits', 'The web page and the commands tell you when a limit is reached.', [
    { title: 'Runs', text: `${table(heads, RUNS)}\n\n${GROWTH}` },
    { title: 'Measured runs', text: table(heads, MEASURED) },
    { title: 'Your own protocols', text: table(heads, OWN) },
    { title: 'Attached programs', text: table(heads, ATTACHED) },
    { title: 'Balancer configurations', text: table(heads, CONFIGURATIONS) },
    { title: 'The storage pipeline page', text: table(heads, PIPELINE) },
    { title: 'Links and files', text: table(heads, LINKS) },
    {
      title: 'Histories and traces',
      text: `${table(heads, [
        ...HISTORIES,
        ['events in a trace from another tool', number(TRACE_LIMITS.events), 'refused'],
        ['lines in one server log', number(TRACE_LIMITS.lines), 'refused'],
        ['total size of the files of such a trace', `${number(TRACE_LIMITS.text)} characters`, 'refused'],
        ['a Mermaid diagram', `${number(MERMAID_LENGTH)} characters`, 'it ends early, and says where'],
        ['rounds in a saved message diagram', number(MOST_FIGURE_ROUNDS), 'refused; choose a shorter range'],
        ['an ITF export', `${number(ITF_LENGTH)} characters`, 'only the first states are exported'],
      ])}\n\n${SEARCH_GROWTH}`,
    },
    { title: 'Memory', text: MEMORY },
    {
      title: 'Placement',
      text:
        'These limits apply only to the key placement tool in the web page, not to the `place` and `move` commands or the library.\n\n' +
        table(heads, [
          ['nodes', number(PLAN_LIMITS.members), 'refused'],
          ['keys', number(PLAN_LIMITS.keys), 'refused; a pasted list is truncated'],
          ['given positions per list', number(PLAN_LIMITS.positions), 'refused'],
          ['characters per list of positions', number(PLAN_LIMITS.listLength), 'refused'],
          ['changes', number(PLAN_LIMITS.changes), 'refused'],
          ['replicas per key', String(PLAN_LIMITS.replicas), 'refused'],
        ]),
    },
    {
      title: 'What is not modelled',
      text: [
        '- The sharded store does not compact the logs of its groups.',
        '- The model checker covers every schedule within its bounds, and reports those bounds. It does not model time: clocks read 0, and any running timer may fire. Properties and rules that depend on time, such as leases, are therefore left to random tests, and the result lists them as not checked.',
        '- Symmetry reduction covers up to six interchangeable servers. With seven or more, states that differ only in server names are counted separately.',
        '- The verdict on a history is true, false, or unknown if the budget runs out. It is never a guess.',
      ].join('\n'),
    },
  ]);
}
