import { capitalise, formatNumber } from '#base/english.ts';
import type { AuditFailure } from '#checks/audit-requests.ts';
import type { NODE_THREW, PROMISES } from '#checks/properties.ts';
import type { Fallback } from '#hosts/nodes/open-host.ts';
import { defineStrings } from '#model/language.ts';
import type { Plain } from '#model/protocol.ts';

export type CommonProperty =
  | (typeof PROMISES)[keyof typeof PROMISES]
  | typeof NODE_THREW
  | 'durability'
  | 'non-blocking';

const resultText = (result: Plain = null): string =>
  result === null ? 'no value' : `“${typeof result === 'string' ? result : JSON.stringify(result)}”`;

const en = {
  /** The name of the branch that returns from a detour. */
  continued: 'back to the story',
  /** The packet with which the kernel reports a lost connection. */
  reset: { type: 'connection lost', label: 'connection lost' },
  clientMessages: {
    ClientRequest: 'request',
    ClientReply: 'response',
    RegisterClient: 'session request',
    ClientRegistered: 'session response',
    ResourceRead: 'read request',
    ResourceValue: 'read response',
    ResourceWrite: 'write request',
    ResourceWritten: 'write confirmation',
    ResourceRefused: 'refusal',
  },
  oneMessage: (name: string) => `a ${name}`,
  request: (client: string, number: string) => `${client}’s request #${number}`,
  /** Turns a clause into a sentence. */
  sentence: (text: string) => `${capitalise(text)}${text.endsWith('?') ? '' : '.'}`,
  /** Violations that a search can find in any protocol. */
  commonProperties: {
    linearizability: {
      title: 'Linearizability',
      violation: 'No order of the operations that respects real time explains the clients’ results.',
    },
    'sequential-consistency': {
      title: 'Sequential consistency',
      violation: 'No order of the operations that preserves each client’s order explains the clients’ results.',
    },
    durability: { title: 'Acknowledged writes are durable', violation: 'An acknowledged write was lost.' },
    'non-blocking': { title: 'No participant is blocked', violation: 'A participant was blocked.' },
    'no-error': { title: 'No node throws an error', violation: 'A node threw an error.' },
  } satisfies Record<CommonProperty, { readonly title: string; readonly violation: string }>,
  audit: {
    title: 'The cluster passes a client’s audit',
    violation: ({ check, client, server, command, result, expected, other }: AuditFailure): string => {
      if (check === 'agrees')
        return `After the cluster had had time to recover, ${other} and ${server} still had different data.`;
      const sent = `After the cluster had had time to recover, ${client} sent “${command}” to ${server}`;
      return {
        succeeds: `${sent}, and the request did not succeed.`,
        stays: `${sent}, which did not serve the request.`,
        matches: `${sent} and received ${resultText(result)}, but a read through ${other} returned ${resultText(expected)}.`,
        returns: `${sent} and received ${resultText(result)}, but the acknowledged writes leave ${resultText(expected)}.`,
      }[check];
    },
  },
  problems: {
    host: 'The nodes now run in this page instead of in workers',
    hostDetail: (why: string) => `This is because ${why}. Nothing was lost, and the run continues from the same event.`,
    hostWhy: {
      absent: 'this browser does not support workers',
      forbidden: 'this frame does not allow workers',
      start: 'a worker could not be loaded',
      build: 'a worker is from a different version of the lab; reload the page to update',
      crash: 'a worker failed',
      timeout: 'a worker did not respond',
      stopped: 'a worker was terminated',
    } satisfies Record<Fallback['why'], string>,
    choice: (what: string) => `“${what}” is not possible right now`,
    unreadParts: {
      title: 'Part of the link could not be read',
      detail: (parts: readonly string[]) =>
        `The lab could not use ${parts.map((part) => `“${part}”`).join(', ')}, so this may not be what the sender saw. Check that the whole link was copied. If it comes from a newer version, reload the page or update the lab.`,
    },
    noStop: 'There is no key event ahead.',
    noStopDetail: (events: number) =>
      `Nothing new happens in the next ${formatNumber(events)} events. Try sending a command, cutting a link or crashing a node.`,
    limit: 'Event limit reached',
    limitDetail: (moments: number) =>
      `A run can have at most ${formatNumber(moments)} events. Rewind and continue from there, or restart the scenario.`,
    stored: 'Memory limit reached',
    storedDetail: (megabytes: number) =>
      `A run can store at most ${megabytes} MB of states, and every step stores its server’s whole state. Keep the state smaller, or restart the scenario.`,
    code: 'The lab hit an internal error',
    part: 'Part of the page could not be loaded',
    download: 'One of the lab’s files could not be downloaded. Check your connection and try again.',
    language: 'This language could not be loaded',
    plugin: 'This protocol could not be opened',
    unknownScenario: (protocol: string, name: string) => `${protocol} has no scenario named “${name}”.`,
    unknownExample: (name: string, known: readonly string[]) =>
      `There is no example named “${name}”. The examples are ${known.join(', ')}.`,
    unknownStep: (name: string, count: number) => `The track has no step “${name}”. Its steps are 1 to ${count}.`,
    link: 'There was a problem opening this link',
    plan: 'This scenario’s plan cannot run',
    file: 'There was a problem opening this file',
    /** A single line without a full stop. */
    tooLarge: (megabytes: number) => `the file is larger than ${megabytes} MB; open a smaller part`,
    tooLargeUnpacked: (megabytes: number) => `the unpacked file is larger than ${megabytes} MB; open a smaller part`,
    badGzip: 'the gzip file cannot be unpacked, and may be truncated or damaged; copy it again, or try gunzip',
    packed: (format: string) => `the file is packed with ${format}; unpack it first`,
    notText: (line: number) => `line ${line}: this is not UTF-8 text; save the file as UTF-8`,
    nulCharacters:
      'the file contains NUL characters, so it is binary or UTF-16 without a byte order mark; save it as UTF-8',
  },
};

export const appStrings = defineStrings('app', en);
