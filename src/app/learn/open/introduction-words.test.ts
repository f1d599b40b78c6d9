/**
 * Reads the introduction up to its task, and checks every word that the captions, the stage and the logs show.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { LogPanel } from '#model/panels/panels.ts';
import { INTRODUCTION } from '#model/story/guide.ts';
import type { Topics } from '#model/view.ts';
import raft from '#protocols/raft/index.ts';
import { openStory } from '#testing/app/frames.ts';
import { startIntroduction } from './introduction.ts';

/** Each technical word, and the words with which the introduction explains it. */
const EXPLANATIONS: Readonly<Record<string, string>> = {
  consensus: 'That is the consensus problem',
  log: 'a list of writes, its log',
  timer: 'Each ring is a timer',
  vote: 'asks the others to vote for it',
  leader: 'in charge, as the leader',
  majority: 'more than half, a majority',
  'no-op': 'an empty box, called a no-op',
  committed: 'not final, or committed',
};

/** Any word that is not listed here counts as technical. */
const EVERYDAY_WORDS = new Set(
  `a add adding agree an and announce any are as ask be box by called can charge client confirmed copie copy crash dashed data doe done each
  empty every final first for from ha half hear how i in it itself later list more n need no not now of ok on only or other out
  problem ran ring s send server so stored succeeded than that the their them third thi three to two undo wait when will winner write
  x ye yet`.split(/\s+/),
);

function technicalWordsIn(text: string): readonly string[] {
  const words = text.toLowerCase().match(/[a-z]+(-[a-z]+)*/g) ?? [];
  const stems = words.map((word) => (word in EXPLANATIONS || EVERYDAY_WORDS.has(word) ? word : word.replace(/s$/, '')));
  return [...new Set(stems)].filter((word) => !EVERYDAY_WORDS.has(word));
}

/** The labels on the stage and in the logs. Heartbeats are dots without words. */
async function labelsAt(lab: Lab, seq: number, topics: Topics | undefined): Promise<readonly string[]> {
  const { branch, plugin } = lab.store.getState();
  const [view, stage] = [plugin.views.en, (await plugin.stageView!()).en];
  const { nodes, packets } = branch.moments[seq]!.world;
  const servers = branch.scenario.servers.flatMap((id) => {
    if (nodes[id]!.status !== 'up') return [];
    const look = view.node(nodes[id]!, id);
    const { role, detail, counter } = stage.server(nodes[id]!, id, branch.checkStates[seq]!.observed, topics);
    return [role ?? look.role, detail ?? (look.epoch ? 'term' : ''), counter?.label ?? counter?.unit ?? ''];
  });
  const messages = packets.flatMap(({ message }) => {
    const [{ kind, type }, label] = [view.message(message), stage.message(message, topics)];
    if (label === null || kind.startsWith('heartbeat')) return [];
    return [label.text, label.hidesName || kind === 'client' ? '' : type];
  });
  const { title, rows } = panelsOf(branch, seq, 'en', { topics })[0] as LogPanel;
  const cells = rows.flatMap(({ epoch, cells: own }) => [
    epoch === null ? '' : 'term',
    ...own.map(({ label }) => label),
  ]);
  return [...servers, ...messages, title, ...cells];
}

/** The text of each press: all labels on its way, and its caption. */
async function readScreens(topics: Topics | undefined): Promise<readonly string[]> {
  const lab = await openStory(raft);
  lab.setPreferences({ motion: 'reduced' });
  await startIntroduction(lab);
  const controller = controllerOf(lab);
  const screens: string[] = [];
  for (let seq = lab.store.getState().cursor; ; await controller.next()) {
    const { cursor } = lab.store.getState();
    const { say, hint, phase } = controller.guide!.captionAt(cursor)!;
    const texts = [say, hint];
    for (; seq <= cursor; seq++) texts.push(...(await labelsAt(lab, seq, topics)));
    screens.push(texts.join(' | '));
    if (phase === 'task') return screens;
  }
}

test('it has at most eight technical words, and explains each where it first appears', async () => {
  const screens = await readScreens([INTRODUCTION]);
  const words = technicalWordsIn(screens.join(' '));
  expect(words).toEqual(Object.keys(EXPLANATIONS));
  expect(words.length).toBeLessThanOrEqual(8);
  for (const word of words)
    expect(screens.find((text) => technicalWordsIn(text).includes(word))).toContain(EXPLANATIONS[word]);
});

test('the check catches the labels of the ordinary pictures', async () => {
  expect(technicalWordsIn((await readScreens(undefined)).join(' '))).toEqual(
    expect.arrayContaining(['follower', 'candidate', 'term', 'no-op', 'ack', 'appendentriesresponse']),
  );
});

test('a cell is committed on every server from the event at which the leader commits it', async () => {
  const lab = await openStory(raft);
  await lab.screen.act(lab.run, () => lab.run.reach(900), 'stuck');
  const { branch } = lab.store.getState();
  const states = branch.moments.map((_, seq) => {
    const { rows } = panelsOf(branch, seq, 'en', { topics: [INTRODUCTION] })[0] as LogPanel;
    return [...new Set(rows.flatMap(({ cells }) => cells[1]?.state ?? []))].join();
  });
  expect([...new Set(states)]).toEqual(['', 'local', 'committed']);
});

test('the logs keep their labels when the introduction ends', async () => {
  const lab = await openStory(raft);
  await lab.screen.act(lab.run, () => lab.run.reach(900), 'stuck');
  const { branch, cursor } = lab.store.getState();
  const labelsWith = (topics: Topics | undefined) =>
    (panelsOf(branch, cursor, 'en', { topics })[0] as LogPanel).rows[0]!.cells.map(({ label }) => label);
  expect(labelsWith([INTRODUCTION])).toEqual(['no-op', 'x = 1']);
  expect(labelsWith(undefined)).toEqual(['no-op', 'x = 1']);
});

test('the leader counts confirmations, not copies, and the caption explains the missing third', async () => {
  const screens = await readScreens([INTRODUCTION]);
  const labels = screens.flatMap((text) => text.split(' | '));
  expect(labels).toContain('confirmed');
  expect(labels).not.toContain('copies');
  expect(screens.find((text) => text.includes('so it is committed'))).toContain('need not wait to hear from the third');
});
