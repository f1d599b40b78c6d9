/** The page may read a key before it writes it. The user asked for the write, so only that read's outcome is narrated. */
import { isReadThenWrite } from '#app/run/user-actions.ts';
import { joinSentences } from '#base/prose.ts';
import { cancelsRequests } from '#model/detours.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Scripted } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { isReply, type Beat, type Pending } from './beats.ts';
import type { Voice } from './voice.ts';

export interface FirstRead {
  readonly client: NodeId;
  /** The event that requested it. */
  readonly seq: number;
  readonly read: string;
  readonly write: string;
  /** Absent while it waits behind another request. */
  readonly op?: OpId | undefined;
}

export function mayBeFirstRead({ roundTable }: Voice, { choice }: Moment): boolean {
  return roundTable?.readsBeforeWrites === true && choice?.type === 'request' && choice.command.startsWith('get ');
}

/** The read of the click with which the script ends, if that click was a write. */
export function firstReadIn({ roundTable }: Voice, script: readonly Scripted[]): FirstRead | null {
  const click = script.slice(script.length > 2 && cancelsRequests(script.at(-2)![2]) ? -3 : -2);
  const [[after, , read], [last, , write]] = [click[0]!, click.at(-1)!];
  if (roundTable?.readsBeforeWrites !== true || read.type !== 'request' || write.type !== 'request') return null;
  if (last - after >= click.length || !isReadThenWrite(read, write)) return null;
  return { client: read.node, seq: after + 1, read: read.command, write: write.command };
}

/** Adds the ids of the reads that have begun. */
export function withOperations(reads: readonly FirstRead[], pending: Pending): readonly FirstRead[] {
  if (reads.every(({ op }) => op !== undefined)) return reads;
  return reads.map((one) => ({
    ...one,
    op:
      one.op ??
      pending.find(({ client, command, began }) => client === one.client && command === one.read && began >= one.seq)
        ?.op,
  }));
}

/** Drops the steps of such a read, and lets its outcome announce the write. */
export function abridge({ strings }: Voice, beat: Beat, reads: readonly FirstRead[]): Beat | null {
  const { node, params, line, scene } = beat;
  const request = params['op'] ?? `${node}.${params['seq'] as number}`;
  const write = reads.find(({ op }) => op === request)?.write;
  if (write === undefined) return beat;
  if (!isReply(beat)) return scene.isAwaited ? beat : null;
  const next = strings.actions.writesNext(node, write, params['outcome'] === 'ok');
  return { ...beat, line: { ...line, say: (...parts) => joinSentences([line.say!(...parts), next]) } };
}
