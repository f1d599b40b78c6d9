import { expect, test } from 'vitest';
import { describeRun } from '#app/play/summary/run-summary.ts';
import { assemble } from '#app/share/scenario.ts';
import { findPeriods } from '#checks/summary/periods.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import raft from '#protocols/raft/index.ts';
import { layOutPicture } from './picture.ts';
import { summaryViewStrings } from './strings/en.ts';

const plan = ['400ms request c1 traffic 100ms', '1s crash leader', '1010ms pause follower', '1990ms resume paused'];
const { scenario } = assemble(raft, { servers: 3, plan });
const run = findPeriods(raft, scenario, play(raft.protocol, scenario, clockSchedulerUntil(scenario, 3_000), 5_000));
const summary = describeRun(scenario, run, { lostWrites: 0, isViolated: false }, 'en');
const remarks = [{ at: 2_990, text: 'At the very end.' }];
const content = { run, summary, remarks, describeLeader: () => 'term', strings: summaryViewStrings.en.picture };

test.each([358, 1160])(
  'at %i px, everything is inside the picture, and close faults get lines of their own',
  (width) => {
    const { shapes, height } = layOutPicture(content, width);
    for (const shape of shapes) {
      expect(Math.min(shape.x, shape.y)).toBeGreaterThanOrEqual(0);
      expect(shape.x + (shape.kind === 'rect' ? shape.width : 0)).toBeLessThanOrEqual(width);
      expect(shape.y).toBeLessThan(height);
    }
    const [crash, pause] = ['crashes', 'is paused'].map(
      (end) => shapes.find((shape) => shape.kind === 'text' && shape.text.endsWith(end))!.y,
    );
    expect(pause! - crash!).toBeGreaterThan(12);
    expect(shapes.some((shape) => shape.kind === 'text' && shape.text === '“At the very end.”')).toBe(width > 600);
  },
);
