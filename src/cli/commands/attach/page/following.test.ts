/**
 * Tests a page that follows a live run: what it shows, and how its commands affect the programs.
 * @module-tag slow
 */
import { sampleSeeds } from '#testing/checkers/random-checks.ts';
import { Writable } from 'node:stream';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { sharedRun } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { nodeFaults, packetFaults } from '#app/play/faults/faults.ts';
import { Lab } from '#app/lab.ts';
import type { Follower } from '#app/tool-pages/attach/live/follower.ts';
import { placeOf, returnTo } from '#app/tool-pages/attach/live/place.ts';
import type { Update } from '#app/tool-pages/attach/live/wire.ts';
import { writeFile } from '#app/share/file.ts';
import { signature } from '#app/share/signature.ts';
import { momentOf } from '#app/state.ts';
import type { Session } from '#cli/commands/attach/session.ts';
import { openHost } from '#hosts/nodes/open-host.ts';
import { parse, print } from '#model/text.ts';
import { attachedSource } from '#protocols/index.ts';
import { onTestClock, type ProgramCode } from '#testing/attach/in-place.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import { Pages } from '#testing/attach/page.ts';
import { commands, greeting, startedSession } from '#testing/attach/session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = (millis: number) => vi.advanceTimersByTimeAsync(millis);
const shown = ({ lab }: Follower) => lab.store.getState();
const choose = ({ lab }: Follower, text: string) => onTestClock(lab.choose(parse(text)));

async function begun(code: ProgramCode = numberedBroadcast({ hasMistake: true }), ...flags: readonly string[]) {
  const session = await startedSession(code, '--latency', '200', ...flags);
  onTestFinished(() => session.close());
  const pages = new Pages(session);
  return { session, pages, page: await pages.open() };
}

/** Runs the clients for a while, and then stops the run from the page. */
async function stopped(code?: ProgramCode) {
  const all = await begun(code, '--rate', '10');
  await commands(all.session, 'clients on');
  await pass(1_000);
  await commands(all.session, 'clients off');
  all.page.lab.pause();
  await pass(100);
  return all;
}

function expectPresent(page: Follower, { live }: Session): void {
  expect(signature(momentOf(shown(page)).world)).toBe(signature(live.world));
  expect(page.lab.trace()).toEqual(live.trace());
}

const SEEDS = await sampleSeeds(5);

describe('following', () => {
  test('the page follows the run with a lag of less than 0.1 s', async () => {
    const { session, page } = await begun(numberedBroadcast({ hasMistake: false }), '--rate', '100');
    await commands(session, 'clients on');
    for (let round = 0; round < 20; round++) {
      await pass(47);
      expect(session.live.now() - shown(page).time).toBeLessThan(100);
    }
    expect(shown(page)).toMatchObject({ status: 'playing', speed: 1 });
    expect(shown(page).cursor).toBeGreaterThan(300);
  });

  test('pause stops the programs, step runs one event, and play resumes', async () => {
    const { session, page } = await stopped();
    const { seq } = session.live.world;
    await pass(5_000);
    expect([session.live.isStopped, session.live.world.seq]).toEqual([true, seq]);
    expectPresent(page, session);
    page.lab.step(1);
    await pass(1_000);
    expect(session.live.branch.moments.slice(seq + 1).filter(({ packet }) => packet !== null)).toHaveLength(1);
    expectPresent(page, session);
    page.lab.play();
    await pass(100);
    expect([session.live.isStopped, shown(page).status]).toEqual([false, 'playing']);
  });

  test('a run with no pending events has not ended', async () => {
    const { session, page } = await begun();
    await pass(500);
    expect(shown(page).status).toBe('playing');
    page.lab.pause();
    await pass(100);
    expect([session.live.isStopped, shown(page).status]).toEqual([true, 'paused']);
  });

  test('the last of several quick presses of play and pause wins', async () => {
    const { session, page } = await stopped();
    for (const presses of [5, 3, 4]) {
      for (let press = 0; press < presses; press++) {
        page.lab.toggle();
        await pass(press * 9);
      }
      await pass(200);
      expect([!session.live.isStopped, shown(page).status === 'playing']).toEqual([presses === 5, presses === 5]);
    }
  });

  test.each(SEEDS.map((seed, index) => [seed, index] as const))(
    'even with delayed commands, the run advances only while it is playing and no dialog is open (seed %i)',

    async (seed, index) => {
      const { session, pages, page } = await begun();
      const { lab } = page;
      const gesture = fc.tuple(
        fc.constantFrom('play', 'pause', 'open', 'close', 'act'),
        fc.nat(150),
        fc.constantFrom(0, 40, 200),
      );
      const property = fc.property(fc.array(gesture, { maxLength: 7, size: 'max' }), async (gestures) => {
        lab.openDialog(null);
        lab.play();
        await pass(500);
        let [isPlayed, isOpen] = [true, false];
        for (const [what, wait, delay] of gestures) {
          pages.delay = delay;
          if (what === 'play' || what === 'pause') {
            lab[what]();
            isPlayed = what === 'play';
          } else if (what === 'act') void lab.choose(parse('hold n0-n2'));
          else {
            isOpen = what === 'open';
            lab.openDialog(isOpen ? { type: 'partition' } : null);
          }
          await pass(wait);
        }
        await pass(2_500);
        expect([!session.live.isStopped, shown(page).status === 'playing']).toEqual([isPlayed && !isOpen, isPlayed]);
      });
      // These cover a dialog that closes before the reply to its `stop`, and one that opens while a frame waits for an
      // action.
      const examples = [
        [
          [
            ['open', 0, 200],
            ['close', 0, 0],
          ],
        ],
        [
          [
            ['open', 0, 200],
            ['act', 0, 0],
            ['close', 5, 0],
            ['open', 0, 200],
          ],
        ],
      ] as never;
      await fc.assert(property, { seed, numRuns: 20, examples: index === 0 ? examples : [] });
    },
  );

  test('slow playback falls behind the running programs, and can catch up again', async () => {
    const { session, page } = await begun();
    page.lab.setSpeed(1 / 4);
    await pass(2_000);
    expect(session.live.now() - shown(page).time).toBeGreaterThan(1_400);
    expect(shown(page).live).toMatchObject({ isFollowing: false, isStopped: false });
    page.toPresent();
    await pass(100);
    expect(session.live.now() - shown(page).time).toBeLessThan(100);
  });

  test('playing earlier events leaves the programs stopped until playback catches up', async () => {
    const { session, page } = await stopped();
    page.lab.seek(0);
    await pass(20);
    page.lab.play();
    await pass(500);
    expect(session.live.isStopped).toBe(true);
    await pass(1_000);
    expect(session.live.isStopped).toBe(false);
  });

  test('the programs are stopped while a dialog is open', async () => {
    const { session, page } = await begun();
    page.lab.openDialog({ type: 'partition' });
    await pass(100);
    expect(session.live.isStopped).toBe(true);
    page.lab.openDialog(null);
    await pass(100);
    expect([session.live.isStopped, shown(page).status]).toEqual([false, 'playing']);
  });

  test('stepping skips log lines', async () => {
    const { page } = await stopped((system) => {
      const receive = numberedBroadcast({ hasMistake: false })(system);
      return (line) => {
        system.log(line);
        receive(line);
      };
    });
    const seen: string[] = [];
    page.lab.seek(40);
    for (const direction of [1, 1, 1, 1, 1, 1, -1, -1, -1, -1, -1, -1] as const) {
      page.lab.step(direction);
      await pass(1);
      seen.push(print(momentOf(shown(page)).choice!));
    }
    const isLog = (text: string) => /^say \w+ #/.test(text);
    expect(
      shown(page)
        .branch.moments.slice(40, 50)
        .some(({ choice }) => isLog(print(choice!))),
    ).toBe(true);
    expect(seen.filter(isLog)).toEqual([]);
  });
});

describe('faults', () => {
  test('a message’s menu holds and releases all messages of its type, and the page stops at the violation', async () => {
    const { session, page } = await begun(undefined, '--settle', '1s');
    await choose(page, 'request c1>n0 broadcast 1');
    await pass(100);
    const packet = session.live.world.packets.find(({ to }) => to === 'n2')!;
    const ofType = () => packetFaults(shown(page), packet).find(({ id }) => id.endsWith('Type'))!.does;
    expect(ofType()).toEqual({ command: 'hold n0>n2 tell' });
    await onTestClock(page.ask('hold n0>n2 tell'));
    expect(ofType()).toEqual({ command: 'release n0>n2 tell' });
    await choose(page, 'request c1>n0 broadcast 2');
    await pass(100);
    await choose(page, `deliver ${session.live.world.packets.findLast(({ to }) => to === 'n2')!.id}`);
    await onTestClock(page.command('finish'));
    await pass(3_000);
    const { status, branch, cursor } = shown(page);
    expect([session.live.isStopped, status]).toEqual([true, 'violated']);
    expect(branch.checkStates[cursor]!.violated).toMatchObject([{ property: 'NothingLost', seq: cursor }]);
  });

  test('the page shows the verdict after the clients finish, until the next operation', async () => {
    const { session, page } = await begun(numberedBroadcast({ hasMistake: false }), '--time-limit', '2');
    await commands(session, 'clients on');
    await pass(1_000);
    expect(shown(page).live!.verdict).toBeNull();
    await pass(3_000);
    expect(shown(page).live!.verdict).toEqual({ state: 'pass', summary: expect.stringContaining('Nothing is lost') });
    await commands(session, 'request c1>n0 broadcast 77');
    await pass(100);
    expect(shown(page).live!.verdict).toBeNull();
  });

  test('when a program exits, the page stops at that event and treats it as the present', async () => {
    const { session, page } = await begun(greeting((system) => () => system.exit(3)));
    await choose(page, 'request c1>n0 read');
    await pass(200);
    expect(momentOf(shown(page)).choice).toEqual(parse('say n0 ! exit code 3'));
    expect(shown(page)).toMatchObject({ status: 'violated', live: { isFollowing: true } });
    await choose(page, 'restart n0');
    expectPresent(page, session);
  });

  test('faults that cannot be applied to a program are not offered, and are refused with a reason', async () => {
    const { page } = await stopped();
    expect(nodeFaults(shown(page), 'n0').map(({ id }) => id)).toEqual([
      'crash',
      'pause',
      'isolate',
      'slowDown',
      'request',
    ]);
    expect(await choose(page, 'fire n0 retry')).toBe(false);
    expect(shown(page).problem?.detail).toMatch(/their own clocks and timers/);
    expect(await onTestClock(page.lab.choose(parse('crash n0'), 60_000))).toBe(false);
    expect(shown(page).problem?.detail).toMatch(/cannot be fast-forwarded/);
    const { branch, plugin } = shown(page);
    await page.lab.open(plugin, branch.scenario, null);
    expect(shown(page).branch).toBe(branch);
  });
});

describe('multiple pages and lost connections', () => {
  test('two pages stop, step and resume together', async () => {
    const { session, pages, page } = await begun(undefined, '--rate', '10');
    const other = await pages.open();
    await commands(session, 'clients on');
    await pass(500);
    other.lab.step(1);
    await pass(1_000);
    expect([page, other].map((one) => shown(one).status)).toEqual(['paused', 'paused']);
    for (const one of [page, other]) expectPresent(one, session);
    page.lab.play();
    await pass(200);
    expect([page, other].map((one) => shown(one).status)).toEqual(['playing', 'playing']);
  });

  test('a reloaded page returns to its position', async () => {
    const { pages, page } = await stopped();
    page.lab.seek(20);
    await pass(1);
    const again = await pages.open();
    returnTo(again, placeOf(page));
    await pass(100);
    expect(shown(again)).toMatchObject({ cursor: 20, length: shown(page).length, live: { isFollowing: false } });
  });

  test('the page resumes from its position after a lost connection', async () => {
    const { session, pages, page } = await stopped();
    pages.setReachable(false);
    await commands(session, 'crash n1', 'step');
    expect(shown(page).live?.isConnected).toBe(false);
    expect(await choose(page, 'crash n2')).toBe(false);
    pages.setReachable(true);
    await pass(1_100);
    expect(shown(page).live?.isConnected).toBe(true);
    expectPresent(page, session);
  });

  test('the page reports that the lab has exited, and keeps the run', async () => {
    const { session, pages, page } = await begun();
    pages.feed.close();
    session.close();
    await pass(3_000);
    expect(shown(page)).toMatchObject({ status: 'paused', live: { end: 'closed' } });
    expectPresent(page, session);
  });

  test('nothing is buffered for a page that is not reading, and it gets everything when it resumes', async () => {
    const { session, pages } = await begun(numberedBroadcast({ hasMistake: false }), '--rate', '100');
    const updates: Update[] = [];
    let proceed = (): void => undefined;
    const out = new Writable({
      highWaterMark: 1,
      write(chunk: Buffer, _, done) {
        updates.push(JSON.parse(chunk.toString()) as Update);
        proceed = done;
      },
    });
    pages.feed.add(out, 0);
    const waiting = out.writableLength;
    await commands(session, 'clients on');
    await pass(1_000);
    await commands(session, 'stop');
    expect(out.writableLength).toBe(waiting);
    proceed();
    await pass(100);
    expect(updates.flatMap(({ entries }) => entries)).toHaveLength(session.live.world.seq);
  });
});

describe('acting in the past', () => {
  test('a rerun is offered first, and every page keeps the old future as a branch', async () => {
    const { session, pages, page } = await stopped();
    const old = page.lab.trace();
    page.lab.seek(30);
    await choose(page, 'crash n1');
    expect([shown(page).live?.offer, session.generation]).toEqual([{ seq: 30, commands: ['crash n1'] }, 1]);
    await onTestClock(page.rerun(30, ['crash n1']));
    for (const one of [page, await pages.open()]) {
      expectPresent(one, session);
      expect(momentOf(shown(one)).choice).toEqual(parse('crash n1'));
      // The output that a program had written by event 30 is added first, and matches the original run.
      expect(shown(one).branches.map(({ parent }) => parent)).toEqual([null, { branch: 1, seq: 31 }]);
    }
    page.lab.openBranch(1);
    expect(await choose(page, 'crash n2')).toBe(false);
    expect(page.lab.trace()).toEqual(old);
  });

  test('if the programs diverge, the page shows both lines and the action is not applied', async () => {
    let lives = 0;
    const chancy = greeting((system) => {
      const life = (lives += 1);
      return (line) => {
        if (line.includes('"src":"c')) system.write(JSON.stringify({ dest: 'n0', body: { life } }));
      };
    });
    const { session, page } = await stopped(chancy);
    await onTestClock(page.rerun(20, ['crash n1']));
    const { recorded, instead } = shown(page).live!.divergence!;
    expect([recorded, instead]).toEqual([expect.stringMatching(/"life":[123]/), expect.stringMatching(/"life":[456]/)]);
    expect(session.live.world.nodes['n1']!.status).toBe('up');
    expectPresent(page, session);
  });
});

test('the saved run opens read-only without the programs, with the same checksum', async () => {
  const { session, page } = await stopped();
  const { plugin, branch } = shown(page);
  const file = writeFile(plugin, sharedRun(page.lab));
  vi.useRealTimers();
  const lab = new Lab(openHost, plugin, branch.scenario, {});
  await openFileText(lab, [attachedSource], file, 'run.lab.json');
  expect(lab.store.getState()).toMatchObject({ problem: null, status: 'paused', host: { reason: null } });
  expect(session.live.world.packets).not.toEqual([]);
  lab.step(1);
  lab.round(1);
  expect(await lab.choose(parse('crash n0'))).toBe(false);
  expect(lab.store.getState().problem?.detail).toBe('this is a recording, and its programs are not running');
  expect(signature(lab.store.getState().branch.moments.at(-1)!.world)).toBe(signature(session.live.world));
  lab.dispose();
});
