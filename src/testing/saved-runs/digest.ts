/**
 * Describes a run as text, event by event, and computes a digest of it. The text covers everything that a saved run
 * depends on: choices, random draws, and effects in order (a torn step counts them). It does not cover the layout of a
 * node's memory or disk.
 */
import { canonical } from '#base/fingerprint.ts';
import { fmix32 } from '#base/prng.ts';
import type { Effect } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import type { Moment } from '#model/world.ts';

/** The names of fields, by the type of their message. */
type MessageFields = { readonly [type: string]: readonly string[] };

/** Fields that were added to a released message, and that no handler reads. The digest leaves them out. */
const ADDED_FIELDS: MessageFields = {};

/** An event as the digest reads it: a line for the choice, and one for each effect. */
export function eventText({ choice, node, effects, losses, refused, world }: Moment, added = ADDED_FIELDS): string {
  const lines = [`#${world.seq} ${world.now}ms ${choice === null ? 'beginning' : print(choice)}`];
  if (refused !== null) lines.push('refused');
  if (node !== null && world.nodes[node]!.error !== null) lines.push(`${node} threw`);
  for (const effect of effects) lines.push(`${node} ${effectText(effect, added)}`);
  for (const { packet } of losses) lines.push(`lost ${packet.id}`);
  return `${lines.join('\n  ')}\n  prng ${world.prng >>> 0}`;
}

/** Removes the added fields, also from a message that another protocol has wrapped. */
function asReleased(message: unknown, added: MessageFields): unknown {
  if (typeof message !== 'object' || message === null || !('type' in message)) return message;
  const skipped = added[String(message.type)] ?? [];
  const kept = Object.entries(message).filter(([name]) => !skipped.includes(name));
  return Object.fromEntries(kept.map(([name, value]) => [name, asReleased(value, added)]));
}

function effectText(effect: Effect<unknown, unknown>, added: MessageFields): string {
  switch (effect.type) {
    case 'persist':
    case 'write':
      return effect.type;
    case 'send':
      return `send ${effect.to} ${canonical(asReleased(effect.message, added))}`;
    case 'setTimer':
      return `setTimer ${effect.timer} ${effect.after.join('-')}ms`;
    case 'cancelTimer':
      return `cancelTimer ${effect.timer}`;
    case 'exit':
      return 'exit';
    case 'invoke':
      return `invoke ${effect.op}`;
    case 'reply':
      return `reply ${effect.op} ${effect.outcome} ${canonical(effect.result)}`;
    case 'note':
      return `note ${effect.note}`;
    case 'fact':
      return `fact ${effect.fact.type === 'claims' ? effect.fact.claim : effect.fact.type}`;
  }
}

/** The cumulative hash after each part of a run. */
export class RunningHash {
  readonly hashes: number[] = [];

  add(text: string): void {
    let hash = this.hashes.at(-1) ?? 0;
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
    this.hashes.push(fmix32(hash ^ text.length));
  }
}

const MARKS = 24;
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/**
 * Formats a digest such as `312:1f3a9c02:AbC…`: the number of parts, the final hash, and one letter of the hash at each
 * of up to 24 checkpoints.
 */
export function digestOf({ hashes }: RunningHash): string {
  const total = (hashes.at(-1) ?? 0).toString(16).padStart(8, '0');
  const marks = markedPlaces(hashes.length).map((place) => letterOf(hashes[place - 1]!));
  return `${hashes.length}:${total}:${marks.join('')}`;
}

/** The number of parts that a digest covers. */
export function lengthOf(digest: string): number {
  return Number.parseInt(digest, 10);
}

/**
 * Returns the last checkpoint at which a run matches its digest and the first at which it does not, or null if it
 * matches throughout.
 */
export function firstDifference(
  digest: string,
  fold: RunningHash,
): { readonly same: number; readonly other: number } | null {
  if (digestOf(fold) === digest) return null;
  const marks = digest.split(':')[2]!;
  const places = markedPlaces(lengthOf(digest));
  const found = places.findIndex((place, i) => {
    const hash = fold.hashes[place - 1];
    return hash === undefined || letterOf(hash) !== marks[i];
  });
  // One change in 64 leaves a letter unchanged. If that happens at the last checkpoint, only the final hash differs.
  const index = found < 0 ? places.length - 1 : found;
  return { same: places[index - 1] ?? 0, other: places[index] ?? 0 };
}

function markedPlaces(length: number): readonly number[] {
  const count = Math.min(length, MARKS);
  return Array.from({ length: count }, (_, i) => Math.round(((i + 1) * length) / count));
}

function letterOf(hash: number): string {
  return LETTERS[hash >>> 26]!;
}
