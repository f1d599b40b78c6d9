/** English strings for the workloads. */
import { capitalise, quantity } from '#base/english.ts';
import type { Plain } from '#model/protocol.ts';
import type { PropertyParams } from '#protocols/attached/verify/calls.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { Shape } from '#protocols/attached/node/replies.ts';
import type { FieldKind } from '#protocols/attached/node/requests.ts';
import type { NoteParams } from '#protocols/attached/node/state.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { propertyTexts } from '#protocols/shared/kit/strings/texts.ts';

const LONGEST = 200;
const shrunk = (text: string) => (text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text);
const shown = (value: Plain) => shrunk(printJson(value));

const FIELDS: { readonly [kind in FieldKind]: string } = {
  any: 'any value',
  integer: 'an integer',
  natural: 'a non-negative integer',
  key: 'a string',
  keys: 'one or more keys',
  offsets: 'pairs of a key and an integer',
  appends: 'steps "r KEY" and "append KEY VALUE"',
  writes: 'steps "r KEY" and "w KEY VALUE"',
};

const SHAPES: { readonly [shape in Shape]: string } = {
  any: '',
  integer: ' that is an integer of at most 53 bits',
  list: ' that is a list',
  offsets: ' that maps keys to integers',
  records: ' that maps keys to lists of [offset, message]',
  transaction: ' that repeats the steps of the request, with the values read filled in',
};

export const malformedReply = ({ from, op, field, expected, reply }: NoteParams['malformed-reply']) =>
  `The reply from ${from} to ${op} needs ${field === 'type' ? `the type “${expected}”` : `a field “${field}”${SHAPES[expected as Shape]}`}: ${reply}`;

export const workloadProperties = propertyTexts<PropertyParams>(
  {
    EchoMatches: `Echoes match
    Every echo request gets a reply that contains what the client sent.`,
    UniqueIds: `Ids are unique
    No two requests get the same id, whether from the same server or from different ones.`,
    NothingLost: `Nothing is lost
      The final read of each server contains every value that was previously acknowledged or returned by a read.`,
    NothingInvented: `Nothing is invented
      A read returns only values that a client has sent, and none that was refused with a definite error.`,
    CounterAddsUp: `The counter adds up
      The final read of each server is the sum of all acknowledged additions. An addition with an unknown outcome may or may not be included. Earlier reads may be stale, but never go beyond what clients have added.`,
    UniqueOffsets: `Offsets are unique
      Each offset of a key holds one message, and a message that was sent once has one offset.`,
    OffsetsRise: `Offsets increase
    The offsets in a poll increase, starting from the requested offset. So do the offsets that a server assigns to one client’s sends to a key.`,
    NoRecordSkipped: `No record is skipped
      A poll may end early, but it skips no record between the requested offset and the last one that it returns.`,
    NoRecordLost: `No record is lost
      Every acknowledged record is returned by the final polls of at least one server.`,
    NoRecordInvented: `No record is invented
      A poll returns only messages that a client has sent to that key, and none whose send has failed.`,
    CommittedOffsets: `Committed offsets skip nothing
      A consumer that starts at a listed offset never skips an uncommitted record.`,
    Isolation: `Isolation
      The transactions show no anomaly that the run’s consistency model forbids.`,
    Availability: `Servers are available
      The required fraction of operations succeeds, even during faults.`,
    KeepsRunning: `Programs keep running
      No process exits on its own.`,
  },
  {
    EchoMatches: ({ op, server, sent, returned, failure }) =>
      failure === 'no-echo'
        ? `${server} sent no valid reply to the echo of ${shown(sent)} (${op}).`
        : `${server} replied to the echo of ${shown(sent)} (${op}) with ${failure === 'error' ? 'the error ' : ''}${shown(returned)}.`,
    UniqueIds: ({ op, server, id, first, firstServer }) =>
      `${server} gave the id ${shown(id)} to ${op}, but ${firstServer} had already given it to ${first}.`,
    NothingLost: ({ op, server, value, by, more, readBy, readFrom }) =>
      `The final read of ${server} (${op}) is missing ${shown(value)}, which ${readBy === undefined ? `was acknowledged to ${by}` : `${readFrom} had returned to ${readBy}`}${more === 0 ? '' : `, and ${quantity(more, 'other value')}`}.`,
    NothingInvented: ({ op, server, value, refused }) =>
      `A read of ${server} (${op}) returned ${shown(value)}, ${refused === undefined ? 'which no client has sent' : `although adding it (${refused}) failed with a definite error`}.`,
    CounterAddsUp: ({ op, server, value, sum, uncertain, bounds }) =>
      bounds !== undefined
        ? `A read of ${server} (${op}) returned ${value}, but the additions so far allow only values from ${bounds[0]} to ${bounds[1]}.`
        : `The final read of ${server} (${op}) is ${value}, but the acknowledged additions sum to ${sum}${uncertain === 0 ? '' : `, and the ${quantity(uncertain, 'addition')} with an unknown outcome cannot explain the difference`}.`,
    UniqueOffsets: ({ op, server, key, offset, value, by, newOffset, newValue }) =>
      `${server} reported to ${op} that ${shown(newValue)} is at offset ${newOffset} of key ${shown(key)}, but the reply to ${by} put ${shown(value)} at offset ${offset}.`,
    OffsetsRise: ({ op, server, key, offset, after, where }) =>
      ({
        poll: `A poll of ${server} (${op}) returned offset ${offset} of key ${shown(key)} after offset ${after}.`,
        start: `A poll of ${server} (${op}) asked for key ${shown(key)} from offset ${after}, and got offset ${offset}.`,
        send: `${server} gave offset ${offset} of key ${shown(key)} to ${op}, after it had given offset ${after} to the same client.`,
      })[where],
    NoRecordSkipped: ({ op, server, key, offset, value, by, next }) =>
      `A poll of ${server} (${op}) returned offset ${next} of key ${shown(key)} but skipped offset ${offset}, which holds ${shown(value)} (${by}).`,
    NoRecordLost: ({ op, key, offset, value, by }) =>
      `${shown(value)} was acknowledged to ${by} at offset ${offset} of key ${shown(key)}, but the final polls of all servers end before it (the last is ${op}).`,
    NoRecordInvented: ({ op, server, key, offset, value, refused }) =>
      refused === op
        ? `${server} replied that ${op} failed, but a poll returned its message ${shown(value)} at offset ${offset} of key ${shown(key)}.`
        : `A poll of ${server} (${op}) returned ${shown(value)} at offset ${offset} of key ${shown(key)}, although ${refused === null ? 'no client sent it to that key' : `its send (${refused}) failed`}.`,
    CommittedOffsets: ({ op, server, key, listed, offset, committed }) =>
      `${server} lists offset ${listed} of key ${shown(key)} as committed (${op}), but clients have committed ${committed === null ? 'nothing' : `at most ${committed}`}. A consumer that starts there would miss offset ${offset}.`,
    Isolation: ({ anomaly, title, transactions, reasons }) =>
      `${anomaly}: ${title}. ${transactions.map(([name, op, steps]) => `${name} is ${op} (${steps})`).join('; ')}. ${capitalise(reasons.join('; '))}.`,
    Availability: ({ op, server, ok, of, required }) =>
      required === 100
        ? `${op}, a request to ${server}, did not succeed, but every operation must.`
        : `${ok} of ${quantity(of, 'operation')} succeeded, but ${required}% are required. The first unsuccessful one was ${op}, a request to ${server}.`,
    KeepsRunning: ({ node, how, lastLines }) =>
      `The process of ${node} exited unexpectedly with ${how}.${lastLines.length === 0 ? '' : ` Its last output was: ${lastLines.map(shrunk).join(' | ')}`}`,
  },
);

const columns: readonly [name: string, value: string] = ['metric', 'value'];

const columnsTexts: readonly [lastRead: string, lacks: string] = ['last read', 'missing values'];

const pollColumns: readonly [lacks: string] = ['acknowledged but not yet polled'];

export const workloadEnglish = {
  /** Error messages for invalid commands. */
  requests: {
    unknown: (type: string, workload: string, examples: readonly string[]) =>
      `${type === '' ? 'the request is missing' : `the workload ${workload} has no request "${type}"`}; try ${examples.map((example) => `"${example}"`).join(', ')}, or a message body as JSON`,
    misused: (type: string, fields: readonly (readonly [string, FieldKind])[], example: string) =>
      fields.length === 0
        ? `${type} takes no arguments`
        : `${type} takes ${list(fields.map(([field, kind]) => `${field} (${FIELDS[kind]})`))}, as in "${example}"`,
    notJson: (word: string) => `${shrunk(word)} is not valid JSON`,
    notABody: (example: string) => `a message body is a JSON object with a "type", as in ${example}`,
  },
  /** The title of the property Isolation in a run with that model. */
  isolation: (model: string) => `Isolation: ${model}`,
  figures: {
    title: 'Statistics',
    empty: 'No operation has started yet.',
    columns,
    names: {
      operations: 'operations',
      messages: 'messages between servers',
      latency: 'latency',
      stableLatency: 'stable latency',
    },
    operations: (begun: number, ok: number, fail: number, unknown: number): string => {
      const open = begun - ok - fail - unknown;
      return `${begun} (${ok} ok, ${fail} failed, ${unknown} unknown${open === 0 ? '' : `, ${open} pending`})`;
    },
    messages: (count: number, perOperation: number) => `${count} (${perOperation} per operation)`,
    spread: (median: number, max: number) => `median ${median} ms, maximum ${max} ms`,
  },
  lacking: {
    title: 'What each server is missing',
    empty: 'Nothing has been acknowledged yet.',
    server: 'server',
    columns: columnsTexts,
    pollColumns,
    notRead: 'none yet',
    read: (op: string, at: number) => `${op} at ${at} ms`,
    nothing: 'nothing',
    values: (values: readonly string[], more: number) =>
      `${values.map(shrunk).join(', ')}${more === 0 ? '' : ` and ${more} more`}`,
    record: (key: string, offset: number) => `key ${key} up to offset ${offset}`,
    counter: (value: number, sum: number) => `read ${value}, but the sum was ${sum}`,
  },
};

export type WorkloadStrings = typeof workloadEnglish;
