/** What a figure says below its rows. */
import type { PlacedRow } from '#app/play/diagram/geometry/place-row.ts';
import { widthOf } from '#app/play/diagram/geometry/text.ts';
import type { NumberedRound } from '#app/play/diagram/layout/excerpt.ts';
import { describeOmissions, type Layout } from '#app/play/diagram/layout/layout.ts';
import { isLost } from '#app/play/diagram/layout/messages.ts';
import { joinSentences } from '#base/prose.ts';
import { paragraph, sideBySide, stack, type Block } from './blocks.ts';
import { INK, WARN } from './colours.ts';

const MOST_CAPTIONS = 8;
const MOST_IN_ONE_COLUMN = 4;
const FONT = { size: 13, fill: INK };

export function drawCaption(layout: Layout, room: number): Block {
  const rounds = captionedRounds(layout);
  const indent = widthOf(String(rounds.at(-1)?.number ?? ''), FONT.size) + 10;
  const list = (some: readonly NumberedRound[], width: number): Block =>
    stack(
      some.map(({ number, kind, text, network }) => {
        const label = paragraph(String(number), { ...FONT, fill: kind === 'fault' ? WARN : INK, weight: 600 }, indent);
        return sideBySide(
          label,
          paragraph(network ? joinSentences([text, network]) : text, FONT, width - indent),
          indent,
        );
      }),
    );
  if (rounds.length <= MOST_IN_ONE_COLUMN) return list(rounds, room);
  const half = Math.ceil(rounds.length / 2);
  return sideBySide(list(rounds.slice(0, half), room / 2 - 8), list(rounds.slice(half), room / 2), room / 2);
}

/** The caption has the sentences about faults, what follows them, the network and the main event. Faults are the last to be cut. */
function captionedRounds({ rounds }: Layout): readonly NumberedRound[] {
  const rankOf = ({ kind, isKey }: NumberedRound): number => Number(kind !== 'protocol') + Number(isKey);
  return rounds
    .filter(
      ({ isKey, isFolded, network }, index) =>
        !isFolded && (isKey || network !== undefined || rounds[index - 1]?.kind === 'fault'),
    )
    .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index)
    .sort((a, b) => rankOf(b) - rankOf(a))
    .slice(0, MOST_CAPTIONS)
    .sort((a, b) => a.number - b.number);
}

export function footnoteOf(layout: Layout, rows: readonly PlacedRow[], count: number): string {
  const { rounds, arrows, pale, strings } = layout;
  const { legend } = strings;
  const sentences = [
    rounds.length < count && strings.range(rounds[0]!.number, rounds.at(-1)!.number, count),
    strings.notToScale,
    arrows.some(isLost) && legend.cross,
    arrows.some(({ fate }) => fate === 'in-flight') && legend.dot,
    rows.some(({ icons }) => icons.some(({ kind }) => kind === 'timer')) && legend.clock,
    pale.size > 0 && legend.pale,
    rows.some(({ heads }) => heads.some(({ unlabelled }) => unlabelled > 0)) && legend.unlabelled,
    describeOmissions(layout),
  ];
  return joinSentences(sentences.filter((sentence) => sentence !== false));
}
