/** To clients, each file is a register that holds the summary of its bytes. */
import { cachedPerObject } from '#base/maps.ts';
import { getOwn } from '#base/own.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Spec } from '#model/spec.ts';
import { contentBytes, summarise } from '#protocols/file-store/node/content.ts';
import type { FileCommand } from '#protocols/file-store/node/state.ts';

type Files = { readonly [name: string]: string };

export const valueOf = cachedPerObject((command: FileCommand): string | null =>
  command.op === 'upload' ? summarise(contentBytes(command.content)) : null,
);

export const fileSpec: Spec = {
  initial: {},
  isHidden: true,
  apply(state, plain) {
    const command = plain as FileCommand;
    if (command.op === 'read') return [state, getOwn(state as Files, command.file) ?? null];
    const { [command.file]: _, ...others } = state as Files;
    const value = valueOf(command);
    return [value === null ? others : { ...others, [command.file]: value }, null];
  },
  touches: (command) => [(command as FileCommand).file],
  reads: (command) => (command as FileCommand).op === 'read',
};

/** In an exported history, a deletion writes null. */
export const exportedOperation: NonNullable<ProtocolPlugin['exported']> = (plain, outcome, result) => {
  const command = plain as FileCommand;
  if (command.op === 'read') return { f: 'read', key: command.file, value: outcome === 'ok' ? result : null };
  return { f: 'write', key: command.file, value: valueOf(command) };
};
