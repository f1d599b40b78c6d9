/** The Code drawer as text, for tests and for `npm run code`. */
import { runInThisContext } from 'node:vm';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { excerptOf, type Excerpt } from '#app/play/code/excerpt.ts';
import type { Line } from '#app/play/code/lines.ts';
import type { RecordedCode } from '#app/play/code/recording.ts';
import { stepOfRound } from '#app/play/code/steps.ts';
import { play, replay } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Round } from '#model/story/story.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { bundleRecordedCode } from './bundle.ts';

const loaded = new Map<string, RecordedCode>();

export async function loadRecordedCode(subject: string): Promise<RecordedCode> {
  if (!loaded.has(subject)) loaded.set(subject, runInThisContext(await bundleRecordedCode(subject)) as RecordedCode);
  return loaded.get(subject)!;
}

export function traceOf(
  { protocol }: ProtocolPlugin,
  { scenario, until }: { scenario: Scenario; until: Millis },
): Trace {
  const moments = [...play(protocol, scenario, clockSchedulerUntil(scenario, until), LIMITS.moments)];
  return { version: 1, scenario, script: [], length: moments.length - 1 };
}

export interface RoundExcerpt {
  readonly round: Round;
  readonly note: string | null;
  readonly excerpt: Excerpt;
}

export async function excerptRounds(plugin: ProtocolPlugin, trace: Trace): Promise<readonly RoundExcerpt[]> {
  const code = await loadRecordedCode(plugin.protocol.name);
  const voice = await loadVoice(plugin, trace.scenario, 'en');
  const moments = replay(plugin.protocol, trace);
  const { rounds } = await tellRun(plugin, trace, 'en');
  return rounds.map((round) => {
    const step = stepOfRound(voice, moments, round)!;
    const effect = step.moment.effects[step.noteIndex];
    const note = effect?.type === 'note' ? effect.note : null;
    return { round, note, excerpt: excerptOf(code, { ...trace, plugin }, step) };
  });
}

/** In the margin, `?` is a deciding line, `!` a rule that is off, `>` the outcome and `·` a skipped line. */
export function printExcerpt({ kind, functions }: Pick<Excerpt, 'kind' | 'functions'>): string {
  const text = functions.flatMap(({ file, doc, stretches }) => [
    `-- ${file}: ${doc || '(no comment)'}`,
    ...stretches.flatMap(({ lines, isCollapsed }) =>
      isCollapsed ? `     ⋯ ${lines.length} lines` : lines.map(printLine),
    ),
  ]);
  return (kind === 'whole' ? text : [`(${kind})`, ...text]).join('\n');
}

function printLine({ indent, tokens, hasRun, isLit, isOutcome, hasRuleOff, verdict, rules }: Line): string {
  return [
    hasRuleOff ? '!' : isLit ? '?' : ' ',
    isOutcome ? '>' : hasRun ? ' ' : '·',
    ' '.repeat(indent + 1),
    ...tokens.map(({ kind, text }) => (kind === 'value' ? `‹${text}›` : text)),
    verdict === null ? '' : ` ⇒ ${verdict}`,
    ...rules.map((rule) => ` [${rule}]`),
  ].join('');
}
