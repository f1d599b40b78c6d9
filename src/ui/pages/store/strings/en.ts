import { formatNumber, groupedQuantity } from '#base/english.ts';
import type { ChecklistKind } from '#model/load/design-review.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  design: {
    label: 'Design',
    title: 'Ready-made designs',
    own: 'Your own design',
    compare: 'Compare with',
    choose: 'Choose a design…',
    compareHint: 'Both designs get the same users and the same faults.',
    incomparable: (why: string) => `It cannot get the same users and faults: ${why}.`,
    showMe: 'Show me',
  },
  scenarios: 'Guided scenarios',
  back: 'Back to your design',
  live: {
    label: 'Live picture',
    play: 'Play',
    pause: 'Pause',
    time: (seconds: string) => `at ${seconds} s`,
    fold: 'Hide the picture',
    unfold: 'Show the picture',
    at: (node: string, seconds: string) => `${node} at ${seconds} s`,
    hint: 'Click a node to inject a fault.',
    hintWithZones: 'Click a node to inject a fault, or a zone to take it down.',
    added: (action: string, seconds: string) => `“${action}” was added to the plan at ${seconds} s.`,
    undo: 'Undo',
    restarts: 'The nodes or settings have changed, so the run is being measured again from its start.',
  },
  wrong: {
    counted: (title: string, count: number) => `${title} (${formatNumber(count)})`,
    open: (seconds: number) => `Open at ${seconds} s`,
    more: 'Show more',
    unlisted: (count: number) => `${formatNumber(count)} more were counted but not kept.`,
  },
  checklist: {
    title: 'Checklist',
    text: 'Each line is a real run of this design.',
    run: 'Run all',
    cancel: 'Cancel',
    runOne: (title: string) => `Run: ${title}`,
    open: 'Open the run',
    tally: (passed: number, failed: number, left: number) =>
      [`${passed} passed`, `${failed} failed`, ...(left > 0 ? [`${left} to go`] : [])].join(', '),
    kinds: {
      functional: 'Functional',
      performance: 'Performance',
      stability: 'Stability',
      recovery: 'Recovery',
    } satisfies { readonly [kind in ChecklistKind]: string },
    states: {
      passed: 'Passed',
      failed: 'Failed',
      error: 'Could not run',
      running: 'Running',
      waiting: 'Waiting',
      'not-run': 'Not run yet',
      'not-applicable': 'Does not apply',
    },
  },
  sweep: {
    capacity: 'Measure the capacity with the sweep',
    title: 'p99 latency against throughput',
    text: 'Each point is a run at a steady rate, without faults. Latency is in ms.',
    run: 'Run the sweep',
    progress: (done: number, all: number) => `${done} of ${all} runs`,
    describe: (points: number) => `p99 latency in ${groupedQuantity(points, 'run')}. The table below has the values.`,
    table: 'Values and runs',
    runTitle: (design: string, rate: string) => `${design} at ${rate}`,
  },
};

export const storePageStrings = defineStrings('storePage', en);
