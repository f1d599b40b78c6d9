import { formatNumber, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  title: 'Code editor',
  tabs: { code: 'Code', tests: 'Tests' },
  close: 'Close the editor',
  enlarge: 'Enlarge the editor',
  shrink: 'Show the run too',
  run: 'Run',
  runHint: (keys: string) => `Run the code and replay the current plan (${keys})`,
  codeOf: (fileName: string) => `Code of ${fileName}`,
  edited: 'Open your version',
  reference: 'API reference',
  menu: {
    label: (fileName: string) => `Files and examples: ${fileName}`,
    examples: 'Examples',
    saved: 'Saved in this browser',
    open: 'Open a file…',
    download: 'Download the file',
    delete: 'Delete from this browser',
  },
  places: {
    storage: 'Saved',
    memory: 'Not saved',
    example: 'Example',
    elsewhere: 'Not edited',
    disk: 'Follows the file on disk',
    deleted: 'Deleted',
  },
  status: {
    running: 'Trying the code…',
    current: 'The picture shows this code.',
    edited: 'The picture shows an earlier version. Press Run to update it.',
    notRun: 'This code is not running, and the picture shows another protocol. Press Run to start it.',
    notStored: 'This browser does not store the file. Download it before you close the page.',
    leftOut: (lines: readonly string[]) =>
      `The new code could not repeat ${quantity(lines.length, 'action')}: ${lines.slice(0, 3).join('; ')}${lines.length > 3 ? '; …' : '.'}`,
  },
  problem: {
    failed: 'The code could not run.',
    crashed: (node: string) => `${node} crashed:`,
    crashedInTrial: (node: string, at: number) => `In a trial run, ${node} crashed after ${formatNumber(at)} ms:`,
    position: (line: number, column: number) => `Line ${line}:${column}`,
    warning: (count: number): string => (count === 1 ? 'Warning:' : `Warning 1 of ${count}:`),
    line: (line: number) => `Line ${line}`,
  },
  tests: {
    own: 'The file’s own tests',
    run: 'Run tests',
    stop: 'Stop',
    intro:
      'The tests play the file’s scenarios and random runs, try crash points and overlapping requests, and run a short model check. A failed test opens its run at the point of failure.',
    suiteIntro: 'A failed test gives a hint, and opens its run at the point of failure.',
    starting: 'Loading the code…',
    progress: (done: number, all: number) => `Running test ${Math.min(all, done + 1)} of ${all}…`,
    passed: (all: number) => (all === 1 ? 'The test passed.' : `All ${all} tests passed.`),
    failed: (failed: number, all: number) => `${failed} of ${quantity(all, 'test')} failed.`,
    stopped: (done: number, failed: number) => `Stopped after ${quantity(done, 'test')}, of which ${failed} failed.`,
    outdated: 'The code has changed since these tests ran.',
    states: {
      passed: 'Passed',
      warned: 'Passed with a warning',
      failed: 'Failed',
      running: 'Running',
      waiting: 'Not run',
    },
    runs: (runs: number) => `${quantity(runs, 'run')} so far`,
    hint: 'Hint:',
    open: 'Open the run',
    openStep: (event: number) => `Open the run at event ${event}`,
    openEnd: 'Go to the failure',
  },
  consent: {
    title: 'Run this code?',
    text: 'This run comes with the code of its own protocol. If you agree, the code runs in a sandbox, without access to the network, your files or this page. It can still slow the tab down, and it decides what its servers report.',
    interrupted:
      'A tab was closed or stopped responding while this code was running. The code may be the cause, so it has not been started again.',
    code: 'The code that would run',
    edit: 'Edit without running',
  },
  served: {
    title: 'The file cannot be reloaded.',
    lost: 'The connection to “consensus-lab serve” was lost. Start it again to follow your changes.',
  },
  /** CodeMirror's own texts, by their English originals. */
  phrases: {
    Find: 'Find',
    Replace: 'Replace',
    next: 'Next',
    previous: 'Previous',
    all: 'All',
    'match case': 'Match case',
    regexp: 'Regular expression',
    'by word': 'Whole word',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close',
    Completions: 'Completions',
  },
};

export const editorStrings = defineStrings('editor', en);
