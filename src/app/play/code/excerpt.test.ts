/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { isCoreSubject } from '#app/site/subjects/strings/core.ts';
import { apply } from '#kernel/kernel.ts';
import { replay } from '#kernel/replay.ts';
import type { Choice } from '#model/choice.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { openSaved } from '#testing/saved-runs/replayed.ts';
import { savedIn } from '#testing/saved-runs/saved.ts';
import { sample } from '#testing/vitest/sample.ts';
import { excerptRounds, loadRecordedCode, printExcerpt, traceOf } from '#tools/code/print.ts';
import { orderFiles, showFile, type Callee, type ShownCode } from './browse.ts';
import { isChangedBy } from './changes.ts';
import { countLines, MAX_LINES } from './collapse.ts';
import { excerptOf, type Excerpt } from './excerpt.ts';
import { contains, matchesNote } from './recording.ts';
import { stepOfEvent, type ShownStep } from './steps.ts';

const subjects = await Promise.all(plugins.filter(({ name }) => isCoreSubject(name)).map(({ load }) => load()));
const stretchesOf = ({ functions }: Excerpt) => functions.flatMap(({ stretches }) => stretches);
const linesOf = (excerpt: Excerpt) =>
  stretchesOf(excerpt).flatMap(({ lines, isCollapsed }) => (isCollapsed ? [] : lines));

const printCode = (...functions: readonly ShownCode[]): string => printExcerpt({ kind: 'whole', functions });
const callsIn = ({ stretches }: ShownCode) =>
  stretches.flatMap(({ lines }) => lines.flatMap(({ tokens }) => tokens.filter(({ link }) => link !== undefined)));
const follow = (shown: ShownCode, name: string): Callee =>
  shown.open(callsIn(shown).find(({ text }) => text === name)!.link!);

/** Opens every call that ran, from the function in which the step began. */
function printWholeStep({ entries = [] }: Excerpt): string {
  const opened = new Map(entries.slice(0, 1).map(({ callee }) => ['', callee.show(0)]));
  for (const shown of opened.values())
    for (const { link } of callsIn(shown)) {
      const key = `${link!.file} ${link!.index}`;
      const callee = shown.open(link!);
      if (callee.called === 'here' && !opened.has(key)) opened.set(key, callee.show(0));
    }
  return printCode(...opened.values());
}

/** Plays a subject's first scenario, unless another is named. */
async function open(subject: string, name?: string, changes: Partial<Scenario> = {}) {
  const plugin = subjects.find(({ protocol }) => protocol.name === subject)!;
  const { scenario, until } = plugin.scenarios.find(({ id }) => id === (name ?? id))!;
  const run = { ...traceOf(plugin, { scenario: { ...scenario, ...changes }, until }), plugin };
  const [code, voice] = await Promise.all([loadRecordedCode(subject), loadVoice(plugin, run.scenario, 'en')]);
  const moments = replay(plugin.protocol, run);
  const steps = moments.flatMap((_, seq) => stepOfEvent(voice, moments, seq) ?? []);
  const stepsWith = (note: string): readonly ShownStep[] =>
    steps.flatMap((step) =>
      step.moment.effects.flatMap((one, noteIndex) =>
        one.type === 'note' && one.note === note ? { ...step, noteIndex } : [],
      ),
    );
  return {
    run,
    steps,
    stepsWith,
    show: (step: ShownStep, isAsWritten = false) => excerptOf(code, run, step, isAsWritten),
  };
}

describe.each(subjects.map((plugin) => [plugin.protocol.name, plugin] as const))('%s', (subject, plugin) => {
  test('every mark names real notes, and every switch a real rule', async () => {
    const listings = Object.values((await loadRecordedCode(subject)).listings);
    const names = listings.flatMap(({ marks }) => marks.flatMap(({ notes }) => notes));
    expect(names).not.toEqual([]);
    expect(names.filter((name) => !Object.keys(plugin.notes).some((note) => matchesNote(name, note)))).toEqual([]);
    const rules = listings.flatMap(({ checks }) => checks.flatMap((check) => check.rules));
    expect(rules.filter((rule) => !(rule in plugin.strings.en.rules))).toEqual([]);
  });

  const presets = sample(`excerpts of ${subject}`, plugin.scenarios, {
    oneIn: 5,
    always: ({ isStory }) => isStory === true,
  });
  test.each(presets)('every server round of $id finds its code', async (preset) => {
    const rounds = await excerptRounds(plugin, traceOf(plugin, preset));
    const ofServers = rounds.filter(({ excerpt }) => preset.scenario.servers.includes(excerpt.call?.node ?? ''));
    expect(ofServers).not.toHaveLength(0);
    for (const { round, note, excerpt } of ofServers.filter((one) => one.excerpt.kind !== 'undone')) {
      expect(excerpt.functions, round.text).not.toHaveLength(0);
      if (note !== null)
        expect(
          linesOf(excerpt).some(({ isOutcome }) => isOutcome),
          round.text,
        ).toBe(true);
      if (preset.isStory) expect(countLines(stretchesOf(excerpt)), round.text).toBeLessThanOrEqual(MAX_LINES);
    }
  });

  test('every step of a server has code, even without a note', async () => {
    const { run, steps, show } = await open(subject);
    const ofServers = steps.filter(
      ({ moment }) => run.scenario.servers.includes(moment.node!) && moment.choice!.type !== 'crash',
    );
    expect(ofServers.some(({ noteIndex }) => noteIndex < 0)).toBe(true);
    for (const step of ofServers) expect(show(step).functions).not.toHaveLength(0);
  });

  test('an excerpt and its calls do not depend on what was shown before', async () => {
    const { steps, show } = await open(subject, subject === 'ring' ? 'replicas-down' : undefined);
    const print = (step: ShownStep): string => printExcerpt(show(step)) + printWholeStep(show(step));
    const first = steps.slice(0, 30);
    expect(first.map(print)).toEqual(first.toReversed().map(print).reverse());
  });

  test('the files contain every function and offer every rule, each with a stored run', async () => {
    const code = await loadRecordedCode(subject);
    const { main, others } = orderFiles(code);
    expect([...main, ...others].sort()).toEqual(Object.keys(code.listings).sort());
    const texts = Object.entries(code.listings).map(([file, { functions }]) => {
      const passages = showFile({ ...code, switches: { off: [] }, isAsWritten: false }, file);
      expect(functions.filter(({ start }) => !passages.some((one) => contains(one, start)))).toEqual([]);
      return printCode(...passages);
    });
    const isOffered = (rule: string): boolean => rule in code.violations && texts.join().includes(`[${rule}]`);
    expect(Object.keys(plugin.strings.en.rules).filter((rule) => !isOffered(rule))).toEqual([]);
  });

  test.each(plugin.scenarios.filter(({ scenario }) => scenario.off.length > 0))(
    'in $id, every step that a missing rule changed shows that rule',
    async ({ id, scenario }) => {
      const { run, steps, show } = await open(subject, id);
      const changes = scenario.off.flatMap((rule) =>
        steps.filter((step) => isChangedBy(rule, run, step)).map((step) => ({ rule, excerpt: show(step) })),
      );
      expect(changes).not.toHaveLength(0);
      for (const { rule, excerpt } of changes.filter((one) => one.excerpt.kind !== 'client'))
        expect(linesOf(excerpt).flatMap(({ rules }) => rules)).toContain(rule);
    },
  );

  test('the excerpts of the stories', async () => {
    const byNote = new Map<string, string>();
    for (const story of plugin.scenarios.filter(({ isStory }) => isStory))
      for (const { note, excerpt } of await excerptRounds(plugin, traceOf(plugin, story)))
        if (note !== null && excerpt.functions.length > 0 && !byNote.has(note))
          byNote.set(note, `## ${note}, in ${story.id}\n${printExcerpt(excerpt)}\n`);
    await expect([...byNote.values()].join('\n')).toMatchFileSnapshot(`testdata/${subject}.txt`);
  });
});

test('a restart on the ring shows the boot, even after a step that abandoned a generator', async () => {
  const { run } = await open('ring', 'replicas-down');
  const rounds = await excerptRounds(run.plugin, run);
  expect(printExcerpt(rounds.find(({ round }) => round.action === 'restart')!.excerpt)).toContain('bootServer(');
  expect(rounds.map(({ excerpt }) => printWholeStep(excerpt)).join()).toContain('function* fallbackServers(');
});

test('the calls of the first Raft story lead to every part of Figure 2', async () => {
  const { run } = await open('raft', 'election-and-write');
  const text = (await excerptRounds(run.plugin, run)).map(({ excerpt }) => printWholeStep(excerpt)).join();
  const names = `observeTerm campaign resetElectionTimer mayVoteFor isUpToDate becomeLeader initialProgress propose
    logMatches storeEntries deleteConflicts onSuccess advanceCommit learnCommit storedVote`.split(/\s+/);
  expect(names.filter((name) => !text.includes(`function ${name}(`))).toEqual([]);
});

test('a vote leads to its write, and a call says whether it ran', async () => {
  const { stepsWith, show } = await open('raft');
  const { functions, entries } = show(stepsWith('vote-granted')[0]!);
  const sync = follow(functions[0]!, 'syncToDisk').show(0);
  expect(follow(sync, 'force')).toMatchObject({ called: 'here', calls: 1 });
  expect(printCode(follow(sync, 'force').show(0))).toMatch(/^ +this\.persist/m);
  expect(follow(sync, 'forceUpTo').called).toBe('never');
  const secondSync = follow(follow(functions[0]!, 'send').show(0), 'syncToDisk').show(0);
  expect(follow(secondSync, 'force').called).toBe('elsewhere');
  expect(entries).toMatchObject([{ name: 'stepServer' }, { kind: 'persist', name: 'force' }]);
});

test('a rule that is off adds its function only to the steps that it changed', async () => {
  const { stepsWith, show } = await open('raft', 'reordered-append');
  const amber = stepsWith('append-accepted').map((step) => linesOf(show(step)).some(({ hasRuleOff }) => hasRuleOff));
  expect(amber[0]).toBe(false);
  expect(amber).toContain(true);
});

test('a guard that only adds a bug does not give its switch to the next line', async () => {
  const { stepsWith, show } = await open('raft');
  const step = stepsWith('committed')[0]!;
  expect(printExcerpt(show(step))).not.toContain('[removed-leader-not-counted]');
  expect(printExcerpt(show(step, true))).toContain('[removed-leader-not-counted]');
});

test('an arc is shown in degrees', async () => {
  const { stepsWith, show } = await open('ring', 'add-a-server');
  expect(printExcerpt(show(stepsWith('streams')[0]!))).toMatch(/arcs‹\[…[\d.]+°/);
});

test('a step whose stored effects differ shows no code', async () => {
  const { stepsWith, show } = await open('raft');
  const step = stepsWith('vote-granted')[0]!;
  expect(show(step).kind).toBe('whole');
  for (const effects of [step.moment.effects.slice(0, -1), step.moment.effects.toReversed()])
    expect(show({ ...step, moment: { ...step.moment, effects } })).toMatchObject({ kind: 'differs', functions: [] });
});

test('a torn step shows the send that it did not reach as skipped', async () => {
  const { run, stepsWith, show } = await open('raft');
  const step = stepsWith('vote-granted')[0]!;
  const tear = (cut: number): Excerpt => {
    const choice = { ...step.moment.choice, cut } as Choice;
    return show({ ...step, moment: apply(run.plugin.protocol, run.scenario, step.was, choice, step.moment.world.now) });
  };
  expect(printExcerpt(show(step))).toMatch(/^ +turn\.send/m);
  expect(printExcerpt(tear(step.noteIndex + 1))).toMatch(/^\(torn\).*· +turn\.send/s);
  expect(tear(0).kind).toBe('undone');
});

test('a folded guard has a switch, and is shown while its rule is off', async () => {
  const print = async (off: readonly string[]): Promise<string> => {
    const { stepsWith, show } = await open('raft', 'new-leader', { off });
    return printExcerpt(show(stepsWith('vote-granted')[0]!));
  };
  expect(await print([])).toContain('[up-to-date]');
  expect(await print([])).not.toContain('ruleOn');
  expect(await print(['up-to-date'])).toMatch(/^!.*ruleOn\(env, 'up-to-date'\)‹false›/m);
});

test('a value that looks like the id of an operation is shown as it is stored', async () => {
  const { stepsWith, show } = await open('ring', 'join');
  expect(
    stepsWith('read-done')
      .map((step) => printExcerpt(show(step)))
      .join(),
  ).toMatch(/result‹c1\.\d+›/);
});

test('a rule that is off is shown if it led to another note of the step', async () => {
  const { stepsWith, show } = await open('zab', 'zk-1192');
  expect(printExcerpt(show(stepsWith('proposes-epoch')[0]!))).toMatch(/^!.*'quorum-of-ack-epoch'/m);
});

test('the round of a restart points at the restart, not at the election that follows', async () => {
  const { run } = await open('zab', 'next-epoch');
  const rounds = await excerptRounds(run.plugin, run);
  expect(rounds.find(({ round }) => round.action === 'restart')!.note).toBe('restarted');
});

test('an old run shows the old path that it took', async () => {
  const { plugin, trace } = await openSaved(
    savedIn('corrections.txt').find(({ name }) => name === 'raft/log-transfer-first')!,
  );
  const excerpts = (await excerptRounds(plugin, trace)).map(({ excerpt }) => printExcerpt(excerpt));
  expect(excerpts).not.toContain('(differs)');
  expect(excerpts.join()).toMatch(/lacks\(.*\)‹true›/);
});

test('the code as written has the lines of the file, with their numbers', async () => {
  const { stepsWith, show } = await open('raft');
  const { file, stretches } = show(stepsWith('vote-granted')[0]!, true).functions[0]!;
  const source = (await loadRecordedCode('raft')).listings[file]!.text.split('\n');
  const { lines } = stretches[0]!;
  expect(lines.map(({ tokens }) => tokens.map(({ kind, text }) => (kind === 'value' ? '' : text)).join(''))).toEqual(
    source.slice(lines[0]!.number - 1, lines.at(-1)!.number).flatMap((line) => line.replace(/^( +|export )/, '') || []),
  );
});

test.each([
  ['paxos', 10, 'ballot', '1:n1'],
  ['paxos', 10, undefined, null],
  ['two-phase', 0, 'ballot', '0'],
  ['zab', 100_001, 'zxid', '1.1'],
  ['zab', 100_001, undefined, null],
  ['raft', 10, undefined, '10'],
] as const)('%s prints %i with the notation %s as %s', async (subject, value, notation, expected) => {
  expect((await loadRecordedCode(subject)).printNumber(value, notation)).toBe(expected);
});
