/** What the page says about attached programs, live or saved. */
import type { LiveStatus } from '#app/attach/live/wire.ts';
import type { NodeId } from '#model/protocol.ts';

type Texts<K extends string> = { readonly [key in K]: string };

export interface AttachedStrings {
  readonly connecting: string;
  readonly noRun: string;
  readonly subject: (processes: number, workload: string) => string;
  readonly bar: string;
  /** Each is a word and a sentence. */
  readonly states: {
    readonly [state in 'live' | 'stopped' | 'violated' | 'earlierBranch' | 'lost' | 'recording']: readonly [
      string,
      string,
    ];
  } & {
    readonly past: (isGoing: boolean, seconds: number) => readonly [string, string];
    readonly rerun: (reached: number, until: number) => readonly [string, string];
    readonly ended: (end: NonNullable<LiveStatus['end']>) => readonly [string, string];
  };
  readonly rerunCommand: (program: string) => string;
  readonly toPresent: string;
  readonly stop: string;
  readonly rerunHere: string;
  readonly rerunHint: string;
  readonly save: string;
  readonly clients: Texts<LiveStatus['clients'] | 'label' | 'on' | 'off' | 'finish' | 'finishHint'>;
  readonly standing: Texts<'label'> & { readonly end: (fault: string) => string };
  readonly offer: Texts<'title' | 'what' | 'now' | 'rerun'> & {
    readonly text: (seq: number, seconds: number) => string;
  };
  readonly divergence: Texts<'recorded' | 'instead' | 'nothing' | 'goOn'> & {
    readonly title: (seq: number) => string;
    readonly text: (node: NodeId) => string;
  };
  readonly latestInput: (node: NodeId, seq: number) => string;
  readonly process: Texts<'title' | 'inside' | 'unseen'>;
  /** In the place of the dialogs' sentences about simulated servers. */
  readonly request: Texts<'text' | 'server' | 'anyServer'>;
  readonly help: Texts<'text' | 'travel'>;
  readonly linkHint: string;
}
