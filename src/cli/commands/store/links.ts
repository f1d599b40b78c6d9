/** Links that open a measured run, or one moment of it, in the page. */
import { encodeLink } from '#app/share/codec.ts';
import { encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { seeking } from '#checks/measure/checkpoints.ts';
import type { Context } from '#cli/command.ts';
import { measureEnglish as strings } from '#cli/strings/en-measure.ts';
import { readText } from '#library/input.ts';
import type { StoreResult } from '#library/measure-types.ts';
import type { MeasuredRun, MeasuredSetup } from '#library/measure.ts';
import { storeResult } from '#library/store.ts';
import { CHECKPOINT_MS } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { traceUntil } from '#model/trace.ts';

export interface LinkedResult extends StoreResult {
  readonly link: string;
  /** Opens the first wrong answer, or the first violation if that comes earlier. It is null if there is neither. */
  readonly failureLink: string | null;
}

export async function linkedResult(plugin: ProtocolPlugin, run: MeasuredRun): Promise<LinkedResult> {
  const { scenario, until, warmUp } = run.setup;
  const result = storeResult(plugin, run);
  const violations = Object.entries(result.propertyDetails).flatMap(([name, { at, event }]) =>
    result.properties[name] === 'violated' && at !== null && event !== null ? [{ at, event }] : [],
  );
  const [first] = [...result.firstWrongAnswers.slice(0, 1), ...violations].toSorted((a, b) => a.event - b.event);
  return {
    ...result,
    link: `#/store?${await encodeLoadTest(plugin, { scenario, duration: until, warmUp })}`,
    failureLink: first === undefined ? null : await linkToEvent(plugin, run.setup, first.at, first.event),
  };
}

async function linkToEvent(plugin: ProtocolPlugin, { scenario, until }: MeasuredSetup, at: Millis, event: number) {
  // A checksum would take another run up to that event.
  const { fragment } = await encodeLink(plugin, {
    trace: traceUntil(scenario, [], event),
    position: event,
    checksum: null,
  });
  return `#${fragment}&from=${at - (at % CHECKPOINT_MS)}&for=${until}`;
}

/** A link names its position by event, so this runs the store up to and including that millisecond. */
export function linkToTime(
  context: Context,
  plugin: ProtocolPlugin,
  setup: MeasuredSetup,
  at: Millis,
): Promise<string> {
  const search = seeking(plugin, setup.scenario, at + 1);
  try {
    for (;;) {
      const next = readText(() => search.next(), '--link');
      if (next.done === true) return linkToEvent(plugin, setup, at, next.value.world.seq);
      if (next.value % CHECKPOINT_MS === 0) context.progress?.(strings.progress(next.value, at));
    }
  } finally {
    context.progress?.(null);
  }
}
