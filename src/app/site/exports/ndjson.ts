/** Exports a run as newline-delimited JSON, with one object per event that includes all of its effects. */
import { tablesAsObjects } from '#base/key-table.ts';
import type { Plain } from '#model/protocol.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { Moment, Packet, World } from '#model/world.ts';
import { excusedText, noteText, violationText, type Event, type Format, type Run } from './events.ts';

export const ndjson: Format = function* (run) {
  for (const event of run.events) yield JSON.stringify(eventObject(run, event));
};

/** Returns the event as plain data, omitting fields that do not apply. */
export function eventObject(run: Run, event: Event): { readonly [field: string]: unknown } {
  const { moment, was, seq, choice, planned, violated, excused } = event;
  const { node, packet, losses, refused, world } = moment;
  const error = node === null ? null : world.nodes[node]!.error;
  return {
    seq,
    at: world.now,
    choice,
    ...(planned ? { planned } : {}),
    ...(refused === null ? {} : { refused: explainRefusal(refused, run.language) }),
    node,
    ...(packet === null ? {} : { packet: packetObject(packet) }),
    effects: effectObjects(event),
    notes: notes(run, moment),
    ...(losses.length === 0 ? {} : { lost: losses.map((loss) => ({ ...packetObject(loss.packet), why: loss.why })) }),
    ...(error === null || was.nodes[node!]?.error === error ? {} : { error }),
    ...(violated.length === 0
      ? {}
      : {
          broken: violated.map((verdict) => ({
            law: verdict.property,
            violation: violationText(run, verdict),
            terms: verdict.params,
          })),
        }),
    ...(excused.length === 0
      ? {}
      : {
          notGuaranteed: excused.map((one) => ({
            property: one.property,
            text: excusedText(run, one),
            cause: one.exemption,
          })),
        }),
  };
}

function packetObject({ id, from, to, sent, message }: Packet): object {
  return { id, from, to, sent, message: toPublic(message) };
}

function notes(run: Run, { effects, node }: Moment): readonly object[] {
  return effects.flatMap((effect) =>
    effect.type === 'note' ? [{ note: effect.note, with: effect.with, ...noteText(run, effect, node!) }] : [],
  );
}

/**
 * Returns all effects except notes. Disk writes include only the changed fields, so that a long log is not repeated on
 * every line.
 */
function effectObjects({ moment, was, sent }: Event): readonly object[] {
  let send = 0;
  let disk: unknown = moment.node === null ? null : diskOf(was, moment.node);
  return moment.effects.flatMap((effect): object[] => {
    switch (effect.type) {
      case 'note':
        return [];
      case 'send': {
        const packets = sent[send++] ?? [];
        return [
          { type: 'send', packets: packets.map(({ id }) => id), to: effect.to, message: toPublic(effect.message) },
        ];
      }
      case 'persist':
      case 'write': {
        const changed = difference(disk, effect.durable);
        disk = effect.durable;
        return [{ type: effect.type, changed: toPublic(changed) }];
      }
      case 'fact':
        return [{ type: 'fact', fact: effect.fact }];
      default:
        return [effect];
    }
  });
}

const toPublic = (data: unknown): Plain => JSON.parse(JSON.stringify(data, tablesAsObjects)) as Plain;

function diskOf(world: World, node: string): unknown {
  const record = world.nodes[node];
  return record?.unsynced.at(-1) ?? record?.durable ?? null;
}

/** Returns the fields of `next` that differ from `before`. */
function difference(before: unknown, next: unknown): Plain {
  if (next === null || typeof next !== 'object' || Array.isArray(next)) return next as Plain;
  const known: { readonly [field: string]: unknown } =
    before !== null && typeof before === 'object' ? { ...before } : {};
  return Object.fromEntries(
    Object.entries(next as { readonly [field: string]: Plain }).filter(([field, value]) => known[field] !== value),
  );
}
