/** Logs as people paste them into notes and issues. */
import { describe, expect, test } from 'vitest';
import { loadLogs, readLogs, summarise } from '#testing/real-systems/server-logs.ts';
import { readTrace } from './read.ts';
import type { ForeignTrace } from './trace.ts';

describe('blocks under headings', () => {
  const line = (id: number, millis: number, text: string): string =>
    `2024-03-01 09:00:01,${millis} [myid:${id}] - INFO  [QuorumPeer[myid=${id}]/0.0.0.0:2181:Peer@61] - ${text}\n`;
  const ONE = line(1, 200, 'FOLLOWING - LEADER ELECTION TOOK - 210');
  const TWO = line(2, 120, 'FOLLOWING - LEADER ELECTION TOOK - 205');
  const THREE =
    line(3, 150, 'LEADING - LEADER ELECTION TOOK - 220') +
    line(3, 280, 'Have quorum of supporters, sids: [ 1,3 ]; starting up and setting last processed zxid: 0x100000000');

  test.each([
    ['a heading follows a sentence', `zk1\n${ONE}\nzk2\n${TWO}The last one:\nzk3\n${THREE}`, 'zk3'],
    ['a heading follows a block', `zk1\n${ONE}\nzk2\n${TWO}zk3\n${THREE}`, 'zk3'],
    ['the first heading follows a sentence', `Here they are.\nzk1\n${ONE}\nzk2\n${TWO}\nzk3\n${THREE}`, 'zk3'],
    ['there are no empty lines', `zk1\n${ONE}zk2\n${TWO}zk3\n${THREE}`, 'zk3'],
    ['a heading is not recognised', `zk1\n${ONE}\nzk2\n${TWO}\nand the new machine\n${THREE}`, '3'],
    ['a heading is missing', `zk1\n${ONE}\nzk2\n${TWO}${THREE}`, '3'],
  ])('each server keeps its lines if %s', (_, text, leader) => {
    expect(readLogs(text).lanes.toSorted()).toEqual(['zk1', 'zk2', leader].toSorted());
    expect(summarise(text)).toBe(`${leader}@1`);
  });

  test('a name that a server prints is not a heading', () => {
    expect(readLogs(`zk1\n${ONE}zk4\nzk5\n${ONE}zk2\n${ONE}\nzk2\n${TWO}`).lanes.toSorted()).toEqual(['zk1', 'zk2']);
  });

  test.each(['etcd-3.5.16', 'etcd-3.4.23', 'zookeeper-3.8.0', 'consul-1.7.3'])(
    '%s has the elections of its separate files, whichever heading is missed',
    (name) => {
      const files = loadLogs(name);
      const [one, two, three] = files.map(({ text }) => text.trimEnd());
      expect(summarise(`n1\n${one}\n\nn2\n${two}\nn3\n${three}`)).toBe(summarise(files));
      const { lanes, leadership } = readLogs(`n1\n${one}\n\nn2\n${two}\n${three}`);
      expect(lanes).toHaveLength(3);
      expect(leadership!.statements.map(({ kind }) => kind)).toEqual(
        readLogs(files).leadership!.statements.map(({ kind }) => kind),
      );
    },
  );
});

describe('a log with vector clocks', () => {
  const EVENTS = [
    ['alpha {"alpha":1}', 'Sent a ping'],
    ['beta {"alpha":1, "beta":1}', 'Got the ping'],
    ['beta {"alpha":1, "beta":2}', 'Sent a pong'],
  ];
  const EXPECTED = ['alpha: Sent a ping', 'beta: Got the ping', 'beta: Sent a pong'];
  const CLOCK_FIRST = `${EVENTS.flat().join('\n')}\n`;
  const TEXT_FIRST = `${EVENTS.flatMap((event) => event.toReversed()).join('\n')}\n`;

  function read(
    text: string,
    lines?: string,
  ): { readonly events: readonly string[]; readonly notes: NonNullable<ForeignTrace['notes']> } {
    const reading = readTrace(text, lines === undefined ? null : { lines, executions: '' });
    if ('wrong' in reading) throw new Error(reading.wrong.kind);
    const { lanes, events } = reading.trace.executions[0]!;
    return { events: events.map(({ lane, title }) => `${lanes[lane]!}: ${title}`), notes: reading.trace.notes ?? [] };
  }

  test.each<readonly [string, (log: string) => string]>([
    ['in a code fence', (log) => `\`\`\`text\n${log}\`\`\`\n`],
    ['in a code fence below a title', (log) => `My output:\n\`\`\`\n${log}\`\`\``],
    ['below a title and an empty line', (log) => `My output\n\n${log}`],
    ['with a space after one clock', (log) => log.replace('"beta":1}', '$& ')],
    ['with white space after every line', (log) => log.replaceAll('\n', ' \t\r\n')],
    ['indented', (log) => log.replaceAll(/^(?=.)/gm, '    ')],
    ['quoted', (log) => log.replaceAll(/^(?=.)/gm, '> ')],
  ])('is read in both layouts %s', (_, paste) => {
    for (const log of [CLOCK_FIRST, TEXT_FIRST]) {
      const { events, notes } = read(paste(log));
      expect([events, notes.filter(({ kind }) => kind !== 'unmatched')]).toEqual([EXPECTED, []]);
    }
  });

  test('directly below a title keeps its texts, and the title is left out', () => {
    for (const log of [CLOCK_FIRST, TEXT_FIRST]) {
      const { events, notes } = read(`Output of my test\n${log}`);
      expect([events, notes[0]]).toMatchObject([EXPECTED, { kind: 'unmatched', count: 1, line: 1 }]);
    }
  });

  test('that fits both layouts gives the expression for the other one', () => {
    const text = `${TEXT_FIRST}exit status 0\n`;
    const note = read(text).notes.find((one) => one.kind === 'clock-first');
    expect(read(text, note!.expression).events).toEqual(EXPECTED);
  });

  test('needs no assumption if it begins with the first event that GoVector writes', () => {
    for (const text of [`Output\n${CLOCK_FIRST}`, `${TEXT_FIRST}exit status 0\n`]) {
      const { events, notes } = read(text.replace('Sent a ping', 'Initialization Complete'));
      expect([events[0], notes.map(({ kind }) => kind)]).toEqual(['alpha: Initialization Complete', ['unmatched']]);
    }
  });

  test('may have a space after a clock if its header has the expression of GoVector', () => {
    const header = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;
    expect(read(`${header}\n\n${CLOCK_FIRST.replace('}', '} ')}`).events).toEqual(EXPECTED);
  });
});
