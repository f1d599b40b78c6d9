/** Three-phase commit step by step: each file under `testdata/steps` has choices and their effects. */
import { toObject } from '#base/key-table.ts';
import { readdirSync } from 'node:fs';
import { test } from 'vitest';
import { items } from '#base/sequence.ts';
import type { NodeRecord } from '#model/world.ts';
import { ballotText } from '#protocols/shared/ballots/node/ballot.ts';
import { operationsText } from '#protocols/shared/transactions/node/operation-text.ts';
import type { Operation } from '#protocols/shared/transactions/node/operations.ts';
import { cluster } from '#testing/runs/cluster.ts';
import { golden } from '#testing/vitest/datadriven.ts';
import type { Durable, Entry, Message, SiteDurable, State } from './state.ts';
import { threePhase } from '#protocols/three-phase/three-phase.ts';

const folder = new URL('./testdata/steps/', import.meta.url);

test.each(readdirSync(folder))('%s', async (file) => {
  await golden(new URL(file, folder), cluster(threePhase, { message: messageLine, node: nodeLine }));
});

function messageLine(message: Message): string {
  const { type, ...fields } = message;
  return [type, ...Object.entries(fields).map(([name, value]) => `${name}=${valueText(name, value)}`)].join(' ');
}

function valueText(name: string, value: unknown): string {
  if (name === 'rank') return ballotText(value as number);
  if (name === 'ops') return `[${operationsText(value as readonly Operation[])}]`;
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Formats a node as one line, with its active transactions, locks and disk. */
function nodeLine({ status, state, durable, error }: NodeRecord<State, Durable>): string {
  if (error !== null) return `${status}, threw ${error}`;
  if (state === null) return durable?.kind === 'server' ? `${status}, on disk: ${diskText(durable)}` : status;
  if (state.kind === 'client') return `client operations ${state.operations}`;
  const live = Object.values(state.live).map(
    ({ entry, wait, leader, recovering }) =>
      `${entryText(entry)} waits for ${wait} of ${leader}${recovering ? ', recovered' : ''}`,
  );
  const locks = Object.entries(state.locks).map(
    ([key, { held, waiting }]) =>
      `${key}:${held.map(({ tid }) => tid).join('+')}${waiting.map(({ tid }) => `<${tid}`).join('')}`,
  );
  const disk = durable?.kind === 'server' ? diskText(durable) : 'nothing';
  return [live.join('; ') || 'idle', `locks ${locks.join(' ') || 'none'}`, `disk ${disk}`].join(' | ');
}

function diskText({ entries, endings, store }: SiteDurable): string {
  const ended = items(endings).flatMap((ending) =>
    ending === null ? [] : [`${ending.tid} ${ending.outcome}${ending.why === null ? '' : ` (${ending.why})`}`],
  );
  return [...Object.values(entries).map(entryText), ...ended, JSON.stringify(toObject(store))].join(', ');
}

function entryText({ tid, state, elected, attempt, up }: Entry): string {
  return `${tid} ${state} elected ${ballotText(elected)} attempt ${ballotText(attempt)} up ${up.join()}`;
}
