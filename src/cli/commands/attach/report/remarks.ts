/** Mistakes of a program that do not violate a property. They usually explain why a run is undecided. */
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import type { Params } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import { parseOutput } from '#protocols/attached/node/output.ts';
import type { Message } from '#protocols/attached/node/state.ts';
import { attachedStrings } from '#protocols/attached/strings/strings.ts';
import type { Observed } from '#protocols/attached/verify/observer.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const strings = cli.attach.workloads;

/** The notes that point to a mistake in the program. */
const MISTAKES = ['not-a-message', 'not-a-reply', 'unknown-destination', 'too-long', 'throttled'];

const QUOTED_CHARACTERS = 200;

const quote = (text: string) => (text.length > QUOTED_CHARACTERS ? `${text.slice(0, QUOTED_CHARACTERS)}…` : text);

export function remarksOn(branch: Branch, observed: Observed, isUndecided: boolean): readonly string[] {
  const { malformed, tally } = observed;
  const remarks = [...firstNotes(branch, isUndecided ? [...MISTAKES, 'late-reply'] : MISTAKES)];
  if (malformed !== null) {
    const { text } = attachedStrings[LANGUAGE].notes['malformed-reply'](malformed.first, malformed.first.from);
    remarks.push(strings.malformed(malformed.count, text));
  }
  const ended = tally.ok + tally.fail + tally.unknown;
  const isMostlyFailing = tally.ok > 0 && tally.ok * 2 < ended;
  if (isMostlyFailing) remarks.push(strings.fewSucceeded(tally.ok, ended));
  const refused = items(branch.histories.at(-1)!.operations).find(
    ({ returned }) => returned !== null && returned.outcome !== 'ok' && returned.result !== null,
  );
  if ((isUndecided || isMostlyFailing) && refused !== undefined)
    remarks.push(strings.firstError(refused.op, quote(printJson(refused.returned!.result))));
  return isUndecided ? [...remarks, ...firstTimeout(branch, observed)] : remarks;
}

/** The first note of each of these kinds, with a count. */
function firstNotes({ moments, plugin }: Branch, kinds: readonly string[]): readonly string[] {
  const found = new Map<string, { readonly text: string; readonly then?: string; count: number }>();
  for (const { node, effects } of moments)
    for (const effect of effects) {
      if (effect.type !== 'note' || !kinds.includes(effect.note)) continue;
      const first = found.get(effect.note) ?? {
        ...plugin.strings[LANGUAGE].notes[effect.note]!(effect.with, node!),
        count: 0,
      };
      first.count += 1;
      found.set(effect.note, first);
    }
  return [...found.values()].flatMap(({ text, then: advice, count }) => [
    strings.note(text, count),
    ...(advice === undefined ? [] : [advice]),
  ]);
}

/** What the server did with the first request that timed out, and what it logged last. */
function firstTimeout({ moments, histories }: Branch, { lastLines }: Observed): readonly string[] {
  const timeout = moments.find((moment) => timeoutIn(moment) !== undefined);
  if (timeout === undefined) return [];
  const { op, to: server } = timeoutIn(timeout) as { readonly op: string; readonly to: string };
  const { client, invoked } = items(histories.at(-1)!.operations).find((one) => one.op === op)!;
  const during = moments.slice(invoked.seq, timeout.world.seq);
  const lost = during
    .flatMap(({ losses }) => losses)
    .find(({ packet }) => packet.from === client || packet.to === client);
  if (lost !== undefined) return [strings.timeout.lost(op, lost.packet.id, (lost.packet.message as Message).type)];
  const written = during.flatMap(({ choice }) => {
    const output = choice?.type === 'say' && choice.node === server ? parseOutput(choice.text) : null;
    return output?.kind === 'message' ? [output] : [];
  });
  const next = written.find(({ dest }) => dest === client) ?? written[0];
  const lines = lastLines[server] ?? [];
  return [
    next === undefined
      ? strings.timeout.silent(op, server)
      : strings.timeout.sent(op, server, next.dest, quote(printJson(next.body))),
    ...(lines.length === 0 ? [] : [strings.lastLines(server, lines.map(quote))]),
  ];
}

function timeoutIn({ effects }: Moment): Params | undefined {
  for (const effect of effects) if (effect.type === 'note' && effect.note === 'timed-out') return effect.with;
  return undefined;
}
