/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { placeOnScreen, remarkOnScreen } from '#app/play/remarks/on-screen.ts';
import { goToRun } from '#app/play/remarks/reader.ts';
import { handoutOf } from '#app/play/handout.ts';
import { openPaused } from '#app/play/scenarios/open-scenario.ts';
import { decodeLink } from '#app/share/codec.ts';
import { linkToHandout, withHandout } from '#app/share/handout-link.ts';
import { splitRemarks } from '#app/share/plan-remarks.ts';
import { writeWebPage } from '#app/share/web-page-html.ts';
import { handoutFrom, outlineOf, TWO_RUNS } from '#testing/app/handouts.ts';
import { linkTo as linkToRaft } from '#testing/app/run-links.ts';
import { labInFakePage, SOURCES } from '#testing/saved-runs/page.ts';
import { textOf } from '#testing/saved-runs/saved.ts';
import { linkTo, linkToScreen, openFragment } from './address.ts';
import { openFileText } from './open-file.ts';
import { openRemarksOfPlan } from './remarks-link.ts';

const LONG_NOTE = `${'A long paragraph. '.repeat(2_000)}\nThe end.`;

async function labWithFile(content: string | object): Promise<Lab> {
  const lab = await labInFakePage();
  await openFileText(lab, SOURCES, typeof content === 'string' ? content : JSON.stringify(content), 'file');
  return lab;
}

async function labWithLink(fragment: string): Promise<Lab> {
  const lab = await labInFakePage();
  await openFragment(lab, SOURCES, fragment);
  return lab;
}

/** A page as release 1.11.0 saved it. */
function pageWithNote(fragment: string, note: string): string {
  const summary = `<article id="summary"><p class="note">${note.replaceAll('\n', '&#10;')}</p></article>`;
  return writeWebPage('<meta name="consensus-lab-run" content=""><article id="summary"></article>', {
    fragment,
    summary,
  });
}

const textsOf = (lab: Lab) =>
  handoutOf(lab)
    .getState()
    ?.runs.map(({ remarks }) => remarks.map(({ text }) => text));

test('a link from the second run opens at the start of the first, but a picture’s link has only the second', async () => {
  const lab = await labWithFile(TWO_RUNS);
  await goToRun(lab, 1);
  const { fragment } = await linkToScreen(lab);
  expect(fragment).not.toContain('&r=');
  expect((await decodeLink(SOURCES, `#${fragment}`)).plugin?.protocol.name).toBe('two-phase');
  for (const link of [await linkTo(lab), await linkTo(lab, true)]) {
    const reader = await labWithLink(`#${link.fragment}`);
    expect(remarkOnScreen(reader)).toBe('Watch the leader.');
    expect(outlineOf(handoutOf(reader).getState()!)).toEqual(outlineOf(await handoutFrom(TWO_RUNS)));
  }
});

describe('a link or file whose remarks cannot be opened says why, and shows its first run', () => {
  function expectRefusal(lab: Lab, why: string): void {
    const { problem, branch } = lab.store.getState();
    expect(problem).toMatchObject({ title: 'The remarks could not be opened', detail: expect.stringContaining(why) });
    expect([handoutOf(lab).getState(), branch.scenario.plan.length]).toEqual([null, 1]);
  }

  test('too many runs', async () => {
    const { title, runs } = await handoutFrom(TWO_RUNS);
    const { fragment } = await linkToHandout({ title, runs: Array(9).fill(runs[0]) });
    expectRefusal(await labWithLink(`#${fragment}`), 'here are 9 runs, but the limit is 8');
  });

  test('too many remarks', async () => {
    expectRefusal(await labWithFile({ ...TWO_RUNS, remarks: Array(31).fill('1s: x') }), '1 has 31 remarks');
  });

  test('a link that was cut short', async () => {
    const { fragment } = await linkToHandout(await handoutFrom(TWO_RUNS));
    expectRefusal(await labWithLink(`#${fragment.slice(0, -50)}`), 'missing or changed');
  });

  test('a mistake in a further run', async () => {
    expectRefusal(await labWithFile({ ...TWO_RUNS, next: [{ protocol: 'rift' }] }), "2: there is no protocol 'rift'");
  });
});

describe('a note', () => {
  test('in a file opens whole as one remark at the file’s position, and survives a link', async () => {
    const lab = await labWithFile({ consensusLab: 14, protocol: 'raft', about: LONG_NOTE, length: 90, position: 60 });
    expect(lab.store.getState()).toMatchObject({ cursor: 60, about: '' });
    expect(remarkOnScreen(lab)).toBe(LONG_NOTE);
    expect(textsOf(await labWithLink(`#${(await linkTo(lab)).fragment}`))).toEqual([[LONG_NOTE]]);
  });

  test('in an earlier release’s page opens as one remark', async () => {
    expect(remarkOnScreen(await labWithFile(textOf('files/web-page-with-note.html')))).toBe(
      'Which server leads at the end?',
    );
    const page = pageWithNote(await linkToRaft({ length: 90, at: 60 }), LONG_NOTE);
    expect(remarkOnScreen(await labWithFile(page))).toBe(LONG_NOTE);
  });

  test('in a link keeps the link at its moment, unless there is a title', async () => {
    const link = await linkToRaft({ length: 90, at: 60 });
    const { plugin, shared } = await decodeLink(SOURCES, link);
    const runs = [{ plugin: plugin!, shared: shared!, remarks: [{ where: 'event 60', text: 'Look' }] }];
    const open = async (title: string) => labWithLink((await withHandout(link, { title, runs }, 0)).fragment);
    expect(remarkOnScreen(await open(''))).toBe('Look');
    expect(placeOnScreen(await open('A title')).kind).toBe('start');
  });

  test.each(['comparison', 'exercise'])('stays a note in a page with a %s', async (kind) => {
    const run = await linkToRaft({ length: 90 });
    const second = `&b=${/s=([^&]*)/.exec(run)![1]}`;
    const lab = await labWithFile(
      pageWithNote(kind === 'exercise' ? '#s=&challenge=first-leader' : run + second, 'Mine'),
    );
    expect([lab.store.getState().about, textsOf(lab)]).toEqual(['Mine', undefined]);
  });
});

describe('remarks in a typed plan', () => {
  async function startScenario(lab: Lab, line: string): Promise<void> {
    const { plugin, branch } = lab.store.getState();
    await openPaused(lab, plugin, { ...branch.scenario });
    await openRemarksOfPlan(lab, SOURCES, splitRemarks([line]).remarks, null);
  }

  test('make the user their author, and each further plan adds a run', async () => {
    const lab = await labInFakePage();
    await startScenario(lab, 'start remark One');
    await startScenario(lab, 'start remark Two');
    expect([handoutOf(lab).getState()!.isAuthor, textsOf(lab), remarkOnScreen(lab)]).toEqual([
      true,
      [['One'], ['Two']],
      'Two',
    ]);
  });

  test('are recognised at the start of a dropped plan', async () => {
    const plan = 'start remark Look\n1s crash n1';
    expect((await labWithFile(plan)).store.getState().dialog).toEqual({ type: 'scenario', plan });
  });

  test('are not needed for a corrected file’s description to become a remark', async () => {
    const lab = await labWithFile({ consensusLab: 15, protocol: 'zab', about: 'Mine', plan: ['1s crash n9'] });
    const { dialog } = lab.store.getState();
    const file = dialog?.type === 'scenario' ? dialog.file! : null;
    lab.openDialog(null);
    await openPaused(lab, file!.plugin, file!.scenario);
    await openRemarksOfPlan(lab, SOURCES, [], file);
    expect(textsOf(lab)).toEqual([['Mine']]);
  });

  test('join those of a file whose plan had to be corrected', async () => {
    const lab = await labWithFile({ ...TWO_RUNS, plan: ['1s crash n9'] });
    const { dialog } = lab.store.getState();
    const file = dialog?.type === 'scenario' ? dialog.file! : null;
    await openPaused(lab, file!.plugin, file!.scenario);
    await openRemarksOfPlan(lab, SOURCES, [{ where: 'unplaced', text: 'Added' }], file);
    expect(textsOf(lab)!.map((texts) => texts.length)).toEqual([4, 1]);
  });
});

test('a file that joins two saved pages is refused', async () => {
  const pages = [await linkToRaft({ length: 60 }), await linkToRaft({ length: 90 })].map((link) =>
    pageWithNote(link, ''),
  );
  const lab = await labInFakePage();
  const { branch } = lab.store.getState();
  await openFileText(lab, SOURCES, pages.join('\n'), 'joined.html');
  expect(lab.store.getState().problem?.detail).toContain('several scenarios');
  expect(lab.store.getState().branch).toBe(branch);
});
