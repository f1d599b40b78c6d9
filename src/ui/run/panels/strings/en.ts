/** The panels in English. */
import { clients, properties, logs, rules, selected, terms } from './en-tabs.ts';
import { why } from './en-why.ts';
import type { PanelStrings } from './types.ts';

const plural = (word: string) => `${word.charAt(0).toUpperCase()}${word.slice(1)}s`;

export const en: PanelStrings = {
  panels: 'What is inside',
  tabs: {
    tables: 'State',
    terms: (epoch) => plural(epoch),
    overTime: 'Over time',
    clients: 'Clients',
    selected: 'Selected',
    rules: 'Rules',
    laws: 'Laws',
  },
  event: (seq) => `event ${seq}`,
  toEvent: (seq) => `Go to event ${seq}`,
  show: 'Show',
  more: (count) => `and ${count} more`,
  node: (id) => `Node ${id}`,
  down: 'down',
  costs: {
    sent: 'Messages sent',
    delivered: 'Messages delivered',
    lost: 'Messages lost',
    bytes: 'Bytes sent',
    forcedWrites: 'Forced writes',
    decided: 'Entries committed',
    messagesPer: 'Messages per entry',
    writesPer: 'Forced writes per entry',
    bytesPer: 'Bytes per entry',
  },
  status: { up: 'running', down: 'down', paused: 'paused' },
  epochOf: (epoch, value) => `${epoch} ${value}`,
  logs,
  terms,
  clients,
  selected,
  rules,
  properties,
  why,
};
