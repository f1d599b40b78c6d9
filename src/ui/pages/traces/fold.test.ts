/** Tests collapsing, searching and keyboard navigation in a trace. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Execution } from '#app/tool-pages/traces/trace.ts';
import { readTrace } from '#checks/traces/read.ts';
import { folded, type Fold } from './fold.ts';
import { labelOf } from './paint-trace.ts';
import { matching } from './search.ts';
import { nextFound, nextMark } from './navigation.ts';

/**
 * Builds an execution through a ShiViz log. `a3 b>a b2` means three local events on a, a message from b to a, and two
 * local events on b.
 */
function execution(text: string): Execution {
  const clocks = new Map<string, Map<string, number>>();
  const lines: string[] = [];
  const log = (host: string, what: string): void => {
    const clock = clocks.get(host) ?? new Map<string, number>();
    clocks.set(host, clock.set(host, (clock.get(host) ?? 0) + 1));
    lines.push(what, `${host} ${JSON.stringify(Object.fromEntries(clock))}`);
  };
  for (const part of text.split(' ')) {
    const [, from, to, count = '1'] = /^(\w)(?:>(\w)|(\d*))$/.exec(part)!.map((group) => group || undefined);
    if (to === undefined) for (let i = 0; i < Number(count); i++) log(from!, `works ${i}`);
    else {
      log(from!, `sends to ${to}`);
      const sent = clocks.get(from!)!;
      clocks.set(
        to,
        new Map(
          [...(clocks.get(to) ?? []), ...sent].map(([host]) => [
            host,
            Math.max(clocks.get(to)?.get(host) ?? 0, sent.get(host) ?? 0),
          ]),
        ),
      );
      log(to, `hears of ${from}`);
    }
  }
  const reading = readTrace(`${lines.join('\n')}\n`, null);
  if ('wrong' in reading) throw new Error(reading.wrong.kind);
  return reading.trace.executions[0]!;
}

const NONE: ReadonlySet<number> = new Set();
const drawn = ({ lanes, marks }: Fold): string =>
  marks.map(({ lane, at, events }) => `${lanes[lane]}@${at}${events.length > 1 ? `x${events.length}` : ''}`).join(' ');

describe('folding', () => {
  test('three or more consecutive local events collapse into one mark at one position', () => {
    const trace = execution('a4 a>b a2 b3');
    expect(drawn(folded(trace, false, NONE))).toBe('a@0 a@1 a@2 a@3 a@4 b@5 a@5 a@6 b@6 b@7 b@8');
    expect(drawn(folded(trace, true, NONE))).toBe('a@0x4 a@1 b@2 a@2 a@3 b@3x3');
  });

  test('lane names are shown without their common prefix and suffix', () => {
    const short = (...lanes: readonly string[]): readonly string[] =>
      folded({ name: '', lanes, events: [], arrows: [], states: [] }, false, NONE).short;
    expect(short('n1', 'n2')).toEqual(['n1', 'n2']);
    expect(short('thread1', 'thread2')).toEqual(['thread1', 'thread2']);
    expect(short('host@Thread[main,5,main]', 'host@Thread[worker,5,main]')).toEqual(['…main…', '…worker…']);
    expect(short('the only one there is')).toEqual(['the only one there is']);
  });

  test('an expanded group shows its events individually', () => {
    const trace = execution('a4 a>b b3');
    expect(drawn(folded(trace, true, new Set([0])))).toBe('a@0 a@1 a@2 a@3 a@4 b@5 b@6x3');
  });

  test('collapsing keeps every event and arrow, keeps causes before effects, and never overlaps marks', async () => {
    const part = fc.oneof(
      fc.constantFrom('a>b', 'b>a', 'b>c', 'c>a'),
      fc
        .tuple(fc.constantFrom('a', 'b', 'c'), fc.integer({ min: 1, max: 6 }))
        .map(([lane, count]) => `${lane}${count}`),
    );
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 30 }), (parts) => {
        const trace = execution(parts.join(' '));
        const fold = folded(trace, true, NONE);
        expect(fold.marks.flatMap(({ events }) => events).toSorted((a, b) => a - b)).toEqual(
          trace.events.map((_, index) => index),
        );
        expect(fold.arrows).toHaveLength(trace.arrows.length);
        for (const { from, to } of fold.arrows) expect(fold.marks[from]!.at).toBeLessThan(fold.marks[to]!.at);
        for (const own of fold.onLane)
          own.forEach(
            (mark, place) => place > 0 && expect(fold.marks[own[place - 1]!]!.at).toBeLessThan(fold.marks[mark]!.at),
          );
      }),
      { numRuns: 60 },
    );
  });
});

test('a search matches all words in titles, lanes and fields, and field:value only in that field', () => {
  const trace = execution('a2 a>b b');
  const titles = (query: string): readonly string[] | null => {
    const found = matching(trace, query);
    return found === null
      ? null
      : [...found].map((index) => `${trace.lanes[trace.events[index]!.lane]} ${trace.events[index]!.title}`);
  };
  expect(titles('  ')).toBeNull();
  expect(titles('SENDS')).toEqual(['a sends to b']);
  expect(titles('host:b')).toEqual(['b hears of a', 'b works 0']);
  expect(titles('host:b hears')).toEqual(['b hears of a']);
  expect(titles('clock:"b":2')).toEqual(['b works 0']);
  expect(titles('host：ｂ\u3000hears')).toEqual(['b hears of a']);
  expect(titles('host:nobody')).toEqual([]);
});

test('keys move along a lane, to the nearest mark on another lane, and to causes and effects', () => {
  const trace = execution('a2 a>b b2 c');
  const fold = folded(trace, false, NONE);
  const from = (title: string, lane: string): number =>
    trace.events.findIndex((event) => event.title === title && trace.lanes[event.lane] === lane);
  const printed = (mark: number | null): string =>
    mark === null
      ? 'nowhere'
      : `${fold.lanes[fold.marks[mark]!.lane]} ${trace.events[fold.marks[mark]!.events[0]!]!.title}`;
  const [sends, hears] = [from('sends to b', 'a'), from('hears of a', 'b')];
  expect(printed(nextMark(fold, null, 'next'))).toBe('a works 0');
  expect(printed(nextMark(fold, sends, 'previous'))).toBe('a works 1');
  expect(printed(nextMark(fold, sends, 'next'))).toBe('a sends to b');
  expect(printed(nextMark(fold, sends, 'effect'))).toBe('b hears of a');
  expect(printed(nextMark(fold, hears, 'cause'))).toBe('a sends to b');
  expect(printed(nextMark(fold, hears, 'up'))).toBe('a sends to b');
  expect(printed(nextMark(fold, hears, 'down'))).toBe('c works 0');
  expect(printed(nextMark(fold, hears, 'last'))).toBe('b works 1');
  expect(
    nextMark(folded({ name: '', lanes: [], events: [], arrows: [], states: [] }, false, NONE), null, 'next'),
  ).toBeNull();
});

test('stepping through the matches wraps around', () => {
  const found = new Set([7, 2, 5]);
  expect([
    nextFound(found, null, 1),
    nextFound(found, 2, 1),
    nextFound(found, 7, 1),
    nextFound(found, 2, -1),
    nextFound(new Set(), 2, 1),
  ]).toEqual([2, 5, 2, 7, null]);
});

test.each([
  ['24.22.130.14 5/27/2013 10:53:39 AM GET /timeline', 'GET /timeline'],
  ['[2013-05-24 23:28:00,637 voldemort.Server[socket]] INFO x', 'x'],
  ['[2013-05-24 23:28:00,637 voldemort] ERROR x', 'ERROR x'],
  ['Ready', 'Ready'],
  ['RM::prepare', 'prepare'],
  ['3 votes', '3 votes'],
  ['10:53:39', '10:53:39'],
])('the diagram labels %s as %s', (title, label) => {
  expect(labelOf(title)).toBe(label);
});
