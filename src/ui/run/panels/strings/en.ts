/** The English text of the panels. */
import { capitalise } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import { logs, terms } from './en-tabs.ts';

const heading = (word: string) => `${capitalise(word)}s`;

const en = {
  tabs: {
    /** The first tab normally has the title of its picture. */
    picture: 'Picture',
    network: 'Network',
    state: 'State',
    clients: 'Clients',
    checks: 'Checks',
    /** The parts of the Checks tab. */
    laws: 'Properties',
    rules: 'Rules',
    settings: 'Settings',
    editStart: 'Edit the start',
    doneEditing: 'Done',
    otherPictures: 'Other pictures',
    /** `title` is a plural, such as 'Transactions'. */
    allOf: (title: string) => `Recent ${title.toLowerCase()}`,
    terms: (epoch: string) => heading(epoch),
    /** Replaces `terms` if the plugin has its own picture with that name. */
    overTime: 'Over time',
  },
  servers: 'Servers',
  pendingValue: 'This may still change',
  rawState: 'Show raw state',
  changes: {
    title: 'Changed by this event',
    columns: ['node', 'field', 'before', 'after'],
    none: 'No field changed. Select a server or a message to see all of its fields.',
    playing: 'Pause the run to see what an event changed.',
  },
  event: (seq: number) => `event ${seq}`,
  toEvent: (seq: number) => `Go to event ${seq}`,
  more: (count: number) => `and ${count} more`,
  node: (id: NodeId) => `Node ${id}`,
  down: 'down',
  /** The rows of the table of costs. */
  costs: {
    sent: 'Messages sent',
    delivered: 'Messages delivered',
    lost: 'Messages lost',
    bytes: 'Bytes sent',
    forcedWrites: 'Synced writes',
    decided: 'Entries committed',
    messagesPer: 'Messages per entry',
    writesPer: 'Synced writes per entry',
    bytesPer: 'Bytes per entry',
  },
  status: { up: 'running', down: 'down', paused: 'paused' } satisfies Record<NodeRecord['status'], string>,
  /** For example 'term 3'. `value` is already formatted by the plugin. */
  epochOf: (epoch: string, value: string) => `${epoch} ${value}`,
  logs,
  terms,
};

export const panelStrings = defineStrings('panel', en);
