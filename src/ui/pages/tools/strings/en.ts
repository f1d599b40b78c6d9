import { defineStrings } from '#model/language.ts';

const en = {
  text: 'Try a design, check your own system or test the protocols. Files that you open stay in your browser.',
  sections: {
    design: 'Try a design',
    own: 'Check your own system',
    protocols: 'Test the protocols',
    run: 'Work with a run',
  },
  pages: {
    placement: 'Add and remove nodes, and see which keys move.',
    store: 'Design a sharded, replicated store, load it with 1,000 users, and crash its nodes.',
    history:
      'Find out whether a history from Jepsen, Porcupine or Elle is linearizable or serializable, and if not, why.',
    trace: 'See server logs, or a trace from etcd, TLC, Apalache or Quint, as a timeline of events and messages.',
    load: 'Put load on your nginx or HAProxy configuration, slow a server down, and watch throughput and latency.',
    pipeline:
      'Drop in two versions of a file, and see what deduplication, compression and erasure coding do to its size.',
    'command-line': 'Run the same checks in a terminal or in CI, and test your own program under faults.',
    violations: 'Run the model checker or random tests on a protocol, and replay any violation that they find.',
    safeguards: 'See what each rule of a protocol protects, and watch the run that fails without it.',
    replication: 'See what PostgreSQL, MySQL, MongoDB, Redis and Raft lose under the same faults.',
    locks: 'See how each lock service handles the same crashes, pauses and partitions.',
  },
  dialogs: {
    compare: {
      title: 'Compare with…',
      text: 'Play two runs side by side: with and without a rule, or two protocols under the same faults.',
    },
    exercise: {
      title: 'Make an exercise',
      text: 'Turn the current run into a question or a task, and share it as a link.',
    },
  },
  commandLine: {
    text: 'The package that contains this site is also a command-line tool and a library. It needs Node 26 or newer.',
    reference: 'All commands and flags',
    uses: [
      {
        title: 'Install it',
        text: 'Build the package in a clone of the repository, then install it in your project.',
        commands: ['npm pack', 'npm install ./consensus-lab-*.tgz', 'npx consensus-lab help'],
      },
      {
        title: 'Attach your own program',
        text: 'It can be in any language that reads and writes Maelstrom’s JSON messages. Watch it live, or test it under random faults.',
        commands: [
          'npx consensus-lab attach -w broadcast ./my-node',
          'npx consensus-lab attach -w broadcast --test --runs 20 ./my-node',
        ],
      },
      {
        title: 'Check a history or read a log',
        text: 'The exit code tells a CI job whether the history is consistent.',
        commands: ['npx consensus-lab check history.edn', 'npx consensus-lab trace server.log'],
      },
      {
        title: 'Run and test a protocol',
        text: 'A violation is printed with a link that replays it on this site.',
        commands: [
          'npx consensus-lab run raft',
          'npx consensus-lab explore raft --off vote-once',
          'npx consensus-lab fuzz raft --off vote-once',
        ],
      },
      {
        title: 'Measure under load',
        text: 'Test your balancer’s configuration or a design of the whole store. With --expect, a missed target fails the CI job.',
        commands: [
          'npx consensus-lab balance nginx.conf --rate 200/s --for 30s',
          'npx consensus-lab store --users 1000 --think 1s --for 60s --expect wrongAnswers=0',
        ],
      },
      {
        title: 'Measure deduplication',
        text: 'See how many bytes of your files a deduplicating store would keep. They can be of any size, and are only read.',
        commands: ['npx consensus-lab dedup monday.tar tuesday.tar'],
      },
    ],
  },
};

export const toolsStrings = defineStrings('tools', en);
