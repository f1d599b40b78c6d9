/** English for the picture of attached programs. */
import type { NodeId, OpId } from '#model/protocol.ts';
import type { EventText } from '#model/view.ts';
import type { Notice } from '#protocols/attached/node/output.ts';

const notices: {
  readonly [kind in Notice | 'unknown-destination' | 'crash' | 'restart']: (text: string) => string;
} = {
  exit: (how) => `The process ended with ${how}.`,
  crash: () => 'The process was killed.',
  restart: () => 'A new process was started.',
  'not-a-message': (line) => `Not a message on standard output: ${line}`,
  'too-long': (limit) => `A line of more than ${limit} characters was left out.`,
  throttled: (limit) => `It writes more than ${limit} lines a second, and has to wait until they are read.`,
  'log-skipped': (count) => `Lines left out here: ${count}. With --logs FOLDER all are written to a file.`,
  'unknown-destination': (dest) => `A message was not sent: there is no node “${dest}”.`,
};

export const viewEnglish = {
  roles: { program: 'program', service: 'service', client: 'client' },
  fields: {
    received: 'messages in',
    sent: 'messages out',
    requests: 'requests',
    waitsFor: (op: OpId, to: NodeId) => `${op}, sent to ${to}`,
  },
  repetitionOf: 'repetition of',
  repeated: (label: string) => `again: ${label}`,
  moreFields: (count: number) => `${count} more`,
  legend: {
    following: 'a process of your program',
    store: 'one of Maelstrom’s services, shown once it is used',
    request: 'a message, with the first letter and the colour of its type',
    reply: 'a reply: it has “in_reply_to”, or its type ends with “_ok”',
    repeated: 'a repetition: the same body was sent on this link before',
  },
  events: {
    sent: (from: string, type: string, to: string, isRepetition: boolean) =>
      `${from} sent ${type} to ${to}${isRepetition ? ' again' : ''}`,
    received: (to: string, type: string, from: string) => `${to} received ${type} from ${from}`,
    logged: (node: NodeId) => `${node} wrote to standard error`,
    noticed: (node: NodeId) => `About the process of ${node}`,
    asks: (client: NodeId, server: string) => `${client} sent a request to ${server}`,
    started: (node: NodeId, isRestart: boolean): EventText =>
      isRestart
        ? {
            title: `${node} restarted`,
            text: 'A new process, which is sent init. It finds only what the last one wrote to files.',
          }
        : { title: `${node} started`, text: 'A process of the program, which is sent init.' },
    crashed: (node: NodeId): EventText => ({
      title: `${node} crashed`,
      text: 'Its process is gone, with all that it had in memory. Files that it wrote are kept.',
    }),
    paused: (node: NodeId): EventText => ({
      title: `${node} was paused`,
      text: 'As by a long garbage collection: nothing that it writes is read, and its messages wait. Its own clock goes on.',
    }),
    resumed: (node: NodeId): EventText => ({
      title: `${node} resumes`,
      text: 'Timers that have run out meanwhile fire now.',
    }),
  },
  workloadTab: 'Workload',
  programs: {
    tab: 'Programs',
    processes: {
      title: 'Processes',
      columns: ['program', 'process', 'messages in', 'messages out', 'starts'],
      up: 'up',
      paused: 'paused',
      down: 'killed',
      unborn: 'not started',
      ended: (how: string) => `ended with ${how}`,
    },
    state: {
      title: (shown: number, fields: number) =>
        `Reported state${shown < fields ? `: ${shown} of ${fields} fields` : ''}`,
      program: 'program',
      absent: '–',
      changed: (value: string, before: string) => `${value} (was ${before})`,
    },
    output: {
      title: 'Standard error',
      empty:
        'No program has written to standard error yet. Its latest lines appear here, and a line such as # state {"term": 3} as a table.',
      of: (node: NodeId) => `Standard error of ${node}`,
      notices,
    },
  },
};

export type ViewStrings = typeof viewEnglish;
