/** A lesson replayed to its end, and what tests ask of it. */
import { items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment, type History } from '#checks/history.ts';
import { judgeMoment, initialJudgement } from '#checks/properties.ts';
import { monitorMoment, initialMonitor, type Monitored } from '#checks/monitor.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import { lessonNamed, lessonUnderName, type Exhibit, type Lesson } from '#model/plugin.ts';
import type { Millis, NodeId, Plain } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { expect } from 'vitest';

export interface LessonRun<Observed = unknown> {
  /** Names of laws: broken ones, and those of the kind `sometimes` that were seen. */
  readonly broken: readonly string[];
  readonly sighted: readonly string[];
  /** Choices of its plan that were not possible. */
  readonly refused: readonly Refusal[];
  readonly observed: Observed;
  /** The last one. */
  readonly world: World;
  readonly history: History;
  /** null: the exhibit promises nothing to clients. */
  readonly monitor: Monitored | null;
  readonly moments: readonly Moment[];
}

/** What holds at the end of each lesson, and of the run that each earlier name opens. */
export type LessonExpectations<Id extends string, Run> = { readonly [id in Id]: (run: Run) => void } & {
  readonly [earlier: string]: (run: Run) => void;
};

/** All names under which a lesson opens, earlier ones too. */
export function namesOf({ lessons }: Exhibit): readonly string[] {
  return lessons.flatMap(({ id, also = [] }) => [id, ...also]);
}

export function lessonOf(exhibit: Exhibit, name: string): Lesson {
  return lessonUnderName(lessonNamed(exhibit, name)!, name);
}

/** `changes`: of the lesson's scenario. */
export function replayLesson<Observed>(
  exhibit: Exhibit,
  id: string,
  changes: Partial<Scenario> = {},
): LessonRun<Observed> {
  const lesson = lessonOf(exhibit, id);
  const scenario = { ...lesson.scenario, ...changes };
  let verdict = initialJudgement(exhibit, scenario);
  let history = NO_HISTORY;
  let monitor = initialMonitor(exhibit.spec, scenario);
  const moments: Moment[] = [];
  for (const moment of play(exhibit.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > lesson.until) break;
    const before = moments.at(-1)?.world;
    if (before !== undefined) verdict = judgeMoment(exhibit, verdict, moment, before);
    history = recordMoment(history, moment);
    monitor = monitorMoment(exhibit.spec, monitor, moment);
    moments.push(moment);
  }
  for (const { law, terms } of [...verdict.broken, ...verdict.sighted])
    expect(exhibit.words.en.laws[law]!.violation(terms)).not.toMatch(/undefined|null|NaN|object/);
  return {
    broken: verdict.broken.map(({ law }) => law),
    sighted: verdict.sighted.map(({ law }) => law),
    refused: moments.flatMap(({ refused }) => (refused === null ? [] : [refused])),
    observed: verdict.observed as Observed,
    world: moments.at(-1)!.world,
    history,
    monitor,
    moments,
  };
}

/** Every choice of the plan was possible, and the law that the lesson breaks was broken; where it breaks none, all held. */
export function expectVerdict(exhibit: Exhibit, id: string, { broken, refused }: LessonRun): void {
  const { breaks } = lessonOf(exhibit, id);
  expect(refused).toEqual([]);
  if (breaks === null) expect(broken).toEqual([]);
  else expect(broken).toContain(breaks);
}

export interface NoteEntry<Terms> {
  readonly node: NodeId;
  readonly at: Millis;
  readonly with: Terms;
}

/** `NoteTerms`: the terms of the protocol's notes, by name. */
export function notesIn<NoteTerms>() {
  return <N extends keyof NoteTerms>({ moments }: LessonRun, note: N): readonly NoteEntry<NoteTerms[N]>[] =>
    moments.flatMap(({ node, effects, world }) =>
      effects.flatMap((effect) =>
        effect.type === 'note' && effect.note === note
          ? [{ node: node!, at: world.now, with: effect.with as unknown as NoteTerms[N] }]
          : [],
      ),
    );
}

/** What each operation of a client came to: `put x 1 → null`. */
export function answersTo(
  { commands }: Exhibit,
  { history }: LessonRun,
  client: NodeId,
  textOf: (result: Plain) => string = String,
): readonly string[] {
  return items(history.operations)
    .filter((operation) => operation.client === client)
    .map(({ command, returned }) => {
      const answer = returned === null ? '…' : returned.outcome === 'ok' ? textOf(returned.result) : returned.outcome;
      return `${commands.print(command)} → ${answer}`;
    });
}
