/**
 * A small running cluster for the home page and subject pages. It runs a real scenario on the main thread and keeps
 * only the current moment, so many can run at once. It is not checked or interactive.
 */
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Millis } from '#model/protocol.ts';
import type { LinkId } from '#model/ids.ts';
import { linkId, type Moment, type Packet, type World } from '#model/world.ts';

/** Real ms per virtual ms. At this rate, a message is in flight for about a third of a second. */
const REAL_PER_VIRTUAL = 25;
/** How much faster time passes while no message is in flight. */
const QUIET = 12;
/** The maximum number of events per frame. The rest wait for the next frame. */
const BUSY = 40;
/** A still shows a moment with at least this many messages in flight, if one comes within the limit of events. */
const MIN_MESSAGES = 3;
const EVENT_LIMIT = 2_000;

export class Thumbnail {
  /** Virtual ms; may be fractional. */
  time: Millis = 0;
  /** What the plugin's observer remembers of the run so far. */
  observed: unknown;
  private readonly plugin: ProtocolPlugin;
  private readonly preset: ScenarioPreset;
  private moments!: Iterator<Moment>;
  private present!: World;
  private upcoming: Moment | null = null;

  constructor(plugin: ProtocolPlugin, preset: ScenarioPreset) {
    this.plugin = plugin;
    this.preset = preset;
    this.begin();
  }

  get world(): World {
    return this.present;
  }

  /** Advances by this much real time, and starts again where the scenario ends. */
  pass(elapsed: number): void {
    if (this.upcoming === null || this.time >= this.preset.until) return this.begin();
    const quiet = inFlight(this.present).length === 0;
    const target = quiet
      ? Math.max(
          this.time + elapsed / REAL_PER_VIRTUAL,
          Math.min(this.time + (elapsed * QUIET) / REAL_PER_VIRTUAL, this.upcoming.world.now),
        )
      : this.time + elapsed / REAL_PER_VIRTUAL;
    for (let i = 0; i < BUSY && this.upcoming !== null && this.upcoming.world.now <= target; i++) this.next();
    this.time = Math.max(this.present.now, Math.min(target, this.upcoming?.world.now ?? target));
  }

  /** Goes to a moment that shows what the protocol does: something has been decided, and messages are in flight. */
  pose(): void {
    if (
      !this.reach((decided) => decided && inFlight(this.present).length >= MIN_MESSAGES) &&
      !this.reach(() => inFlight(this.present).length > 0)
    )
      this.begin();
    const packets = inFlight(this.present);
    const halfWay = packets.reduce((sum, { sent, due }) => sum + (sent + due) / 2, 0) / Math.max(1, packets.length);
    this.time = Math.max(this.present.now, Math.min(halfWay, this.upcoming?.world.now ?? halfWay));
  }

  /** Simulates from the start to the first moment that satisfies `isSuch`. */
  private reach(isSuch: (decided: boolean) => boolean): boolean {
    this.begin();
    let decided = false;
    for (let i = 0; i < EVENT_LIMIT && this.upcoming !== null && this.upcoming.world.now < this.preset.until; i++) {
      decided ||= this.upcoming.effects.some((effect) => effect.type === 'fact' && effect.fact.type === 'decides');
      this.next();
      if (isSuch(decided)) return true;
    }
    return false;
  }

  private begin(): void {
    const { scenario } = this.preset;
    this.moments = play(this.plugin.protocol, scenario, clockScheduler(scenario), Infinity);
    this.upcoming = null;
    this.observed = this.plugin.observer.initial(scenario);
    this.next();
    this.next();
    // Every node is down until its first event, which a slow machine would show.
    while (this.isStarting()) this.next();
    this.time = this.present.now;
  }

  private isStarting(): boolean {
    return this.upcoming?.world.now === 0 && this.upcoming.choice?.type === 'restart';
  }

  /** Makes the upcoming moment the current one. */
  private next(): void {
    const { upcoming } = this;
    if (upcoming !== null && upcoming.world.seq > 0)
      this.observed = this.plugin.observer.observe(this.observed, upcoming, this.present);
    if (upcoming !== null) this.present = upcoming.world;
    const next = this.moments.next();
    this.upcoming = next.done === true ? null : next.value;
  }
}

/** Plays a scenario to its end. Returns the links that carried a message, and the last world, in which every node has started. */
export function surveyScenario(
  { protocol }: ProtocolPlugin,
  { scenario, until }: ScenarioPreset,
): { readonly links: ReadonlySet<LinkId>; readonly last: World } {
  const links = new Set<LinkId>();
  let last!: World;
  for (const { world } of play(protocol, scenario, clockScheduler(scenario), EVENT_LIMIT)) {
    if (world.now > until) break;
    last = world;
    for (const { from, to } of inFlight(world)) links.add(linkId(from, to));
  }
  return { links, last };
}

/** Excludes a node's messages to itself, which are not drawn. */
function inFlight({ packets }: World): readonly Packet[] {
  return packets.filter(({ from, to }) => from !== to);
}
