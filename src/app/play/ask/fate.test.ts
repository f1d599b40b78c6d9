import { expect, test } from 'vitest';
import { viewOf } from '#app/plugins/plugin-view.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { fateOf, isUndecided, marksToExplain } from './fate.ts';
import { loadInquire } from './load-inquiry.ts';

async function marksOfFirstLog(time: number, off: readonly string[] = []): Promise<readonly string[]> {
  const { scenario } = presetOf(raft, 'figure-8-panels');
  const lab = await idleLab(raft, { ...scenario, off: [...new Set([...scenario.off, ...off])] }, time);
  const { branch, cursor } = lab.store.getState();
  const inquiry = (await loadInquire(raft))(branch, cursor);
  const panels = viewOf(raft, 'en').panels(branch.moments[cursor]!, branch.checkStates[cursor]!.observed);
  return panels
    .find((panel) => panel.type === 'logs')!
    .rows[0]!.cells.map((cell) => fateOf(inquiry, cell) ?? cell.state);
}

test('in Figure 8 (c), only the first entry cannot be lost', async () => {
  expect(await marksOfFirstLog(1_000)).toEqual(['safe', 'open', 'open']);
});

test('without arguments, neither the cells nor the legend say anything about the future', async () => {
  expect(await marksOfFirstLog(10, presetOf(raft, 'figure-8-broken').scenario.off)).toEqual(['local']);
  expect(await marksOfFirstLog(10)).toEqual(['safe']);
  expect(marksToExplain(false, [{ state: 'doomed' }])).toEqual(['local', 'doomed']);
});

test.each(['committed', 'applied', 'learned'] as const)('a cell that is %s needs no mark', (state) => {
  expect(isUndecided({ state, subject: '1@1' })).toBe(false);
});
