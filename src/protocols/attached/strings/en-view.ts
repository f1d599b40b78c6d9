/** English for the picture of attached programs. */
import type { ViewStrings } from './view-types.ts';

export const viewEnglish: ViewStrings = {
  roles: { program: 'program', service: 'service', client: 'client' },
  fields: {
    received: 'messages in',
    sent: 'messages out',
    requests: 'requests',
    waitsFor: (op, to) => `${op}, sent to ${to}`,
  },
  repetitionOf: 'repetition of',
  repeated: (label) => `again: ${label}`,
  moreFields: (count) => `${count} more`,
  legend: {
    following: 'a process of your program',
    store: 'one of Maelstrom’s services, shown once it is used',
    request: 'a message, with the first letter and the colour of its type',
    reply: 'a reply: it has “in_reply_to”, or its type ends with “_ok”',
    repeated: 'a repetition: the same body was sent on this link before',
  },
  events: {
    sent: (from, type, to, isRepetition) => `${from} sent ${type} to ${to}${isRepetition ? ' again' : ''}`,
    received: (to, type, from) => `${to} received ${type} from ${from}`,
    logged: (node) => `${node} wrote to standard error`,
    noticed: (node) => `About the process of ${node}`,
    asks: (client, server) => `${client} sent a request to ${server}`,
    started: (node, isRestart) =>
      isRestart
        ? {
            title: `${node} restarted`,
            text: 'A new process, which is sent init. It finds only what the last one wrote to files.',
          }
        : { title: `${node} started`, text: 'A process of the program, which is sent init.' },
    crashed: (node) => ({
      title: `${node} crashed`,
      text: 'Its process is gone, with all that it had in memory. Files that it wrote are kept.',
    }),
    paused: (node) => ({
      title: `${node} was paused`,
      text: 'As by a long garbage collection: nothing that it writes is read, and its messages wait. Its own clock goes on.',
    }),
    resumed: (node) => ({ title: `${node} resumes`, text: 'Timers that have run out meanwhile fire now.' }),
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
      ended: (how) => `ended with ${how}`,
    },
    state: {
      title: (shown, fields) => `Reported state${shown < fields ? `: ${shown} of ${fields} fields` : ''}`,
      program: 'program',
      absent: '–',
      changed: (value, before) => `${value} (was ${before})`,
    },
    output: {
      title: 'Standard error',
      empty:
        'No program has written to standard error yet. Its latest lines appear here, and a line such as # state {"term": 3} as a table.',
      of: (node) => `Standard error of ${node}`,
      notices: {
        exit: (how) => `The process ended with ${how}.`,
        crash: () => 'The process was killed.',
        restart: () => 'A new process was started.',
        'not-a-message': (line) => `Not a message on standard output: ${line}`,
        'too-long': (limit) => `A line of more than ${limit} characters was left out.`,
        throttled: (limit) => `It writes more than ${limit} lines a second, and has to wait until they are read.`,
        'log-skipped': (count) => `Lines left out here: ${count}. With --logs FOLDER all are written to a file.`,
        'unknown-destination': (dest) => `A message was not sent: there is no node “${dest}”.`,
      },
    },
  },
};
