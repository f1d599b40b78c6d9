/**
 * Step-by-step golden tests. Each file in `testdata/steps` is an example from the dissertation, written as choices and
 * their effects.
 */
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import { toObject } from '#base/key-table.ts';
import type { Plain } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import { cluster } from '#testing/runs/cluster.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import { configText, entryText } from './log.ts';
import { raft } from '#protocols/raft/raft.ts';
import type { Durable, Log, Message, State } from './state.ts';

const folder = new URL('./testdata/steps/', import.meta.url);

test.each(readdirSync(folder))('%s', async (file) => {
  await golden(new URL(file, folder), cluster(raft, { message: messageLine, node: nodeLine }));
});

function messageLine(message: Message): string {
  const { type, ...fields } = message;
  return `${type} ${Object.entries(fields)
    .map(([name, value]) => `${name}=${valueText(name, value)}`)
    .join(' ')}`;
}

function valueText(name: string, value: unknown): string {
  if (name === 'entries')
    return `[${(value as Log['entries']).map((entry) => `${entry.index}:${entry.term} ${entryText(entry)}`).join(', ')}]`;
  if (name === 'snapshot') return `up to ${(value as { lastIndex: number }).lastIndex}`;
  return typeof value === 'string' ? value : JSON.stringify(value as Plain);
}

/**
 * Formats a node as `n1 leader term 2 vote n1 log 1 1 2 commit 2 applied 2 {"x":"1"}`. A `|` marks the end of the
 * synced part of the log.
 */
function nodeLine({ status, state, durable, error }: NodeRecord<State, Durable>): string {
  if (state === null)
    return durable?.kind === 'server'
      ? `${status}, on disk: term ${durable.currentTerm} vote ${durable.votedFor} log ${logText(durable.log)}${error === null ? '' : ` ${error}`}`
      : status;
  if (state.kind === 'client') return `client session ${state.session} operations ${state.operations}`;
  const { role, currentTerm, votedFor, log, synced, commitIndex, lastApplied, machine, config, configIndex, snapshot } =
    state;
  const base = snapshot.lastIndex === 0 ? '' : ` snapshot ${snapshot.lastIndex}`;
  const members = configIndex === 0 ? '' : ` config ${configText(config)}`;
  return `${role} term ${currentTerm} vote ${votedFor}${base} log ${logText(log, synced)} commit ${commitIndex} applied ${lastApplied} ${JSON.stringify(toObject(machine.store))}${members}`;
}

function logText({ base, entries }: Log, synced = Infinity): string {
  const terms = entries.map(({ index, term }) => (index === synced + 1 ? `| ${term}` : `${term}`));
  return `${base === 0 ? '' : `${base}..`}[${terms.join(' ')}]`;
}
