/** Programs that run in place, on the test's clock (`vi.useFakeTimers()`): a run of many seconds takes milliseconds, and is always the same. */
import { vi } from 'vitest';
import { splitArgs } from '#cli/commands/attach/flags.ts';
import type { Launcher } from '#cli/commands/attach/process/launch.ts';
import { setupOf, type Setup } from '#cli/commands/attach/setup.ts';
import type { Context } from '#cli/command.ts';

/** What a program has of its process. */
export interface System {
  /** A line on standard output. */
  write(line: string): void;
  log(line: string): void;
  /** Once. While the process is stopped it waits. */
  after(millis: number, action: () => void): void;
  exit(code: number): void;
}

/** Starts a program; returns what it does with a line of standard input. */
export type ProgramCode = (system: System) => (line: string) => void;

export function inPlaceLauncher(code: ProgramCode): Launcher {
  return {
    launch(_node, events) {
      const tasks: (() => void)[] = [];
      let [isRunning, isAlive] = [true, true];
      const run = () => {
        for (let task; isRunning && isAlive && (task = tasks.shift()) !== undefined;) task();
      };
      const after = (millis: number, task: () => void) =>
        void setTimeout(() => {
          tasks.push(task);
          run();
        }, millis);
      let receive: (line: string) => void;
      after(0, () => {
        receive = code({
          write: (line) => isAlive && events.line(line),
          log: (line) => isAlive && events.log(line),
          after,
          exit(status) {
            isAlive = false;
            events.exit(`code ${status}`);
          },
        });
      });
      return {
        write: (line) => after(1, () => receive(line)),
        setRunning(next) {
          isRunning = next;
          setTimeout(run, 0);
        },
        kill: () => void (isAlive = false),
      };
    },
    close: () => undefined,
  };
}

/** As `attach` makes it of these flags. */
export async function inPlaceSetup(code: ProgramCode, flags: readonly string[]): Promise<Setup> {
  const setup = await setupOf(splitArgs(flags).flags, ['program'], {} as Context);
  return { ...setup, launcher: () => inPlaceLauncher(code) };
}

/** Lets the test's clock run until the promise is settled. */
export async function onTestClock<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false;
  const settled = promise.finally(() => (isSettled = true));
  settled.catch(() => undefined);
  while (!isSettled) await vi.advanceTimersByTimeAsync(20);
  return settled;
}
