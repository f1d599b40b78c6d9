/** Prints and parses the words that describe a disk in a choice. */
import type { ChoiceOf } from './choice.ts';
import { PlanSyntaxError } from './plan-syntax-error.ts';
import type { NodeId } from './protocol.ts';
import type { DiskLatency } from './slow-disk.ts';
import { wholeMillisIn } from './time-text.ts';

export const DISK_WORDS = { empty: 'empty', backup: 'from backup' } as const;

/** An unknown word is an error, because an ordinary restart in place of a disk fault would make the run look safe. */
export function parseRestartDisk(node: NodeId, words: readonly string[]): Pick<ChoiceOf<'restart'>, 'disk'> {
  const phrase = words
    .join(' ')
    .replaceAll(/\b(cut|lose)\b ?\S*|#.*/g, '')
    .trim();
  const disk = (['empty', 'backup'] as const).find((kind) => DISK_WORDS[kind] === phrase);
  if (disk === undefined && phrase !== '') throw new PlanSyntaxError((text) => text.notADisk(phrase, node));
  return disk === undefined ? {} : { disk };
}

export function printDiskLatency(latency: DiskLatency | null): string {
  return typeof latency === 'number' ? `${latency}ms` : (latency ?? 'off');
}

/** A disk that takes no extra time is healthy. */
export function parseSlowDisk(node: NodeId, word = ''): ChoiceOf<'slowDisk'> {
  const latency = word === 'stuck' ? word : word === 'off' ? 0 : wholeMillisIn(word);
  if (latency === null) throw new PlanSyntaxError((text) => text.notADiskLatency(node));
  return { type: 'slowDisk', node, latency: latency === 0 ? null : latency };
}
