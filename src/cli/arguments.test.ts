/** Tests which command lines are accepted, and the error messages for those that are not. */
import { expect, test } from 'vitest';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const OTHERS = {
  'plan.txt': '# faults\n\n1s crash leader\n',
  'history.edn': '{:process 0, :type :invoke, :f :read}\n',
  'itf.json': '{"#meta":{"format":"ITF"},"vars":["x"],"states":[{"x":1}]}',
  'shiviz.log': 'start\na {"a":1}\n',
  'run.json': '{"consensusLab": 2, "protocol": "raft"}',
};
const FILES = { ...OTHERS, 'keys.txt': 'alpha\nbeta\n', 'empty.json': '\n' };
const call = (line: string, files: { [path: string]: string } = { ...FILES }) => commandLine(line, { plugins, files });

test.each([
  [
    'run raft --server 3',
    /^consensus-lab run: unknown option '--server'; use one of: --scenario, --servers, .*; did you mean --servers\?$/,
  ],
  ['rnu raft', /^consensus-lab: unknown command 'rnu'; .*; did you mean run\?$/],
  ['run raftt', /^consensus-lab run: there is no protocol 'raftt'; .*; did you mean raft\?$/],
  ['run raft --scenario figure8', /; did you mean figure-8\?$/],
  ['run raft --off pre-vot', /; did you mean pre-vote\?$/],
  ['run zab --set observers=n77', /'n77' is not a server and cannot be an observer/],
  ['run raft --set electionTimout=200', /; did you mean electionTimeout\?$/],
  ['place ketma --nodes a --keys keys.txt', /; did you mean ketama\?$/],
  [
    'serve foo',
    "consensus-lab serve: unexpected argument 'foo'; serve takes only a protocol’s .ts or .js file and options",
  ],
  [
    'compare raft zab paxos',
    "consensus-lab compare: unexpected argument 'paxos'; compare takes at most two protocols, links or files",
  ],
  ['run raft --json=yes', "consensus-lab run: --json takes no value, but 'yes' was given"],
  ['run raft --seed --json', 'consensus-lab run: --seed needs a value'],
  [
    'run raft --loss 0.1',
    "consensus-lab run: '0.1' is not a valid value for loss; expected a percentage such as 10%, at most 100%",
  ],
  ['explore 2pc --servers 0', "consensus-lab explore: --servers: '0' is not a whole number of at least 1"],
  [
    'explore nope',
    /^consensus-lab explore: there is no protocol 'nope'; use one of: raft, .*, sharded, .*, row-lock, (.*, )?2pc, /,
  ],
  ['explore raft --timers elections', /^consensus-lab explore: unknown timer 'elections'; use one of: election, /],
  ['run raft --save - --json', 'consensus-lab run: use either --save - or --json, because both write to stdout'],
  [
    'check itf.json',
    'consensus-lab check: itf.json: this is a trace from another tool; use consensus-lab trace, or open it in the web page',
  ],
  ['replay plan.txt', 'consensus-lab replay: plan.txt: this is a plan; use consensus-lab run --plan'],
  ['check plan.txt', 'consensus-lab check: plan.txt: this is a plan; use consensus-lab run --plan'],
  ['replay history.edn', 'consensus-lab replay: history.edn: this is a client history; use consensus-lab check'],
  [
    'run raft --plan run.json',
    /^consensus-lab run: run\.json: this is a saved run or scenario; use consensus-lab replay, /,
  ],
  ['replay empty.json', 'consensus-lab replay: empty.json: the file is empty'],
])('%s is rejected with a helpful one-line message', async (line, answer) => {
  const { code, out, err } = await call(line);
  expect([code, out]).toEqual([2, '']);
  if (typeof answer === 'string') expect(err).toBe(answer);
  else expect(err).toMatch(answer);
});

test('names are case-insensitive, and spaces in a list are ignored', { tags: 'slow' }, async () => {
  const { link } = JSON.parse((await call('RUN Raft --Until 50ms --off "Pre-Vote, check-quorum" --json')).out);
  expect(JSON.parse((await call('run raft --until 50ms --off pre-vote --off check-quorum --json')).out).link).toBe(
    link,
  );
  const set = ['--set ELECTIONTIMEOUT=200 --set reads=Local', '--set electionTimeout=200 --set reads=local'];
  const [loud, quiet] = await Promise.all(set.map((flags) => call(`run raft --until 50ms ${flags}`)));
  expect([loud!.code, loud!.out]).toEqual([0, quiet!.out]);
  expect((await call(`trace ${link} --format Mermaid`)).out).toMatch(/^sequenceDiagram\n/);
  expect((await call('place Ketama --nodes a --keys keys.txt')).code).toBe(0);
  expect((await call('explore 2PC --order Depth --depth 3 --json')).code).toBe(4);
  expect((await call('help Plan')).out).toBe((await call('help plan')).out);
});

test('a value may begin with a minus sign', async () => {
  const { code, out } = await call('run raft --seed -3 --until 50ms');
  expect([code, out.split('\n')[0]]).toEqual([0, expect.stringContaining('seed -3')]);
});

test('help explore shows which flags take a value', async () => {
  const { out } = await call('help explore');
  for (const flag of ['--servers N', '--requests COMMANDS', '--off RULE', '--memory MB', '--liveness'])
    expect(out).toContain(`\n  ${flag}  `);
});

test('--version and -v print the version', async () => {
  for (const flag of ['--version', '-v'])
    expect(await call(flag)).toEqual({ code: 0, out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/), err: '' });
});

test('--save - writes the run to stdout in a form that replay accepts', async () => {
  const { code, out, err } = await call('run raft --until 50ms --save -');
  expect([code, err]).toEqual([0, '']);
  const { link } = JSON.parse((await call('run raft --until 50ms --json')).out);
  expect(JSON.parse((await call('replay - --json', { '-': out })).out).link).toBe(link);
});

test('a time without a unit works, with a warning', async () => {
  const { code, out, err } = await call('run raft --until 10');
  expect([code, out === '']).toEqual([0, false]);
  expect(err).toBe('consensus-lab run: --until: 10 is read as 10ms; write 10s for seconds');
});

test('numeric node names cause no warning if all names are numeric', async () => {
  expect((await call('place ketama --nodes 1,2,3 --keys keys.txt')).err).toBe('');
});

test('control characters in a client command never reach the terminal', { tags: 'slow' }, async () => {
  const files = { 'p.txt': '400ms request c1 put x \u001b[31mred\u0007\n' };
  const ran = await call('run raft --until 1s --plan p.txt', files);
  expect(ran.out).toContain('put x \\u001b[31mred\\u0007');
  const { link } = JSON.parse((await call('run raft --until 1s --plan p.txt --json', files)).out);
  for (const format of ['text', 'mermaid', 'svg', 'shiviz', 'ndjson'])
    expect((await call(`trace ${link} --format ${format}`)).out, format).not.toMatch(/(?![\n\t])\p{Cc}/u);
});

test('run reports the same linearizability verdict as check', async () => {
  const promised = await call('run raft --scenario duplicate-request-broken --json');
  const { propertyDetails, linearizable, link } = JSON.parse(promised.out);
  expect([promised.code, linearizable]).toEqual([1, false]);
  expect(propertyDetails.linearizability.failure).toMatch(/^No order of the operations/);
  expect((await call(`check ${link}`)).code).toBe(1);
  const stale = await call('run zab --scenario stale-read');
  expect([stale.code, stale.out]).toEqual([
    0,
    expect.stringMatching(/\noutcome +The clients’ results are not linearizable\. ZAB guarantees only sequential/),
  ]);
  expect((await call('run raft --until 1s')).out).toMatch(
    /\nproperties +\d+ hold; (not applicable: .+; )?nothing to check: .+\n/,
  );
  expect((await call('run raft --scenario figure-8')).out).not.toContain('linearizable');
});
