/** Records what became of each line of the user's plan, with which every random test begins. */
import { reasonWithoutEffect } from '#kernel/idle-lines.ts';
import type { Choice } from '#model/choice.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Refusal } from '#model/refusal.ts';
import { sentenceIn } from '#model/sentence.ts';
import { wasPlanned, type Moment, type World } from '#model/world.ts';
import type { LineEffect } from './tally.ts';

export class PlanEffects {
  /** One for each line that the run has reached. */
  readonly lines: LineEffect[] = [];
  private readonly plugin: ProtocolPlugin;
  private readonly count: number;
  /** The lines of the requests that wait for a leader. */
  private readonly waiting = new Map<Choice, number>();

  /** The first `count` lines of the run's plan are the user's. */
  constructor(plugin: ProtocolPlugin, count: number) {
    this.plugin = plugin;
    this.count = count;
  }

  see(moment: Moment, was: World): void {
    const { world } = moment;
    for (const [request, line] of this.waiting) {
      if (world.postponed?.requests.includes(request)) continue;
      this.waiting.delete(request);
      this.record(line, moment, was);
    }
    if (world.planned > this.count || !wasPlanned(world, was)) return;
    if (moment.refused?.kind === 'postponed') this.waiting.set(world.postponed!.requests.at(-1)!, world.planned - 1);
    this.record(world.planned - 1, moment, was);
  }

  /** A line for several nodes has an effect if it has one on any of them. */
  private record(line: number, moment: Moment, was: World): void {
    if (this.lines[line] === 'effective') return;
    const ignored = this.plugin.whyIgnored?.(moment);
    const why: Refusal | null = ignored
      ? { kind: 'stated', why: sentenceIn(ignored, FIXED_LANGUAGE) }
      : reasonWithoutEffect(moment, was);
    this.lines[line] = why ?? 'effective';
  }
}
