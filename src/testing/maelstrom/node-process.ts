/** `lab node` as a process of its own: lines in, lines out. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { ClusterOptions } from './cluster.ts';

export class NodeProcess {
  /** Settles when it has ended: its exit code, or null if a signal ended it. */
  readonly ended: Promise<number | null>;
  private readonly child: ChildProcessWithoutNullStreams;

  /** `lab`: what Node is to run; `strings`: what `lab node` takes. */
  constructor(
    lab: readonly string[],
    args: readonly string[],
    onLine: (line: string) => void,
    onLog: (line: string) => void,
  ) {
    this.child = spawn(process.execPath, [...lab, 'node', ...args]);
    createInterface(this.child.stdout).on('line', onLine);
    createInterface(this.child.stderr).on('line', onLog);
    // A killed process leaves a broken pipe behind.
    this.child.stdin.on('error', () => undefined);
    this.ended = new Promise((settle) => {
      this.child.on('close', settle);
    });
  }

  write(line: string): void {
    this.child.stdin.write(`${line}\n`);
  }

  /** As at the end of a test: stdin ends. */
  end(): Promise<number | null> {
    this.child.stdin.end();
    return this.ended;
  }

  kill(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null> {
    this.child.kill(signal);
    return this.ended;
  }
}

/** For a cluster: nodes that are processes, each with these words for `lab node`. */
export function nodesAsProcesses(lab: readonly string[], args: readonly string[]): ClusterOptions['start'] {
  return (_node, onLine, onLog) => new NodeProcess(lab, [...args, '--log'], onLine, onLog);
}
