/** What the picture of attached programs says. */
import type { NodeId, OpId } from '#model/protocol.ts';
import type { EventText } from '#model/view.ts';
import type { Notice } from '#protocols/attached/node/output.ts';

type Texts<K extends string> = { readonly [key in K]: string };

export interface ViewStrings {
  readonly roles: Texts<'program' | 'service' | 'client'>;
  readonly fields: Texts<'received' | 'sent' | 'requests'> & { readonly waitsFor: (op: OpId, to: NodeId) => string };
  readonly repetitionOf: string;
  readonly repeated: (label: string) => string;
  readonly moreFields: (count: number) => string;
  readonly legend: Texts<'following' | 'store' | 'request' | 'reply' | 'repeated'>;
  readonly events: {
    readonly sent: (from: string, type: string, to: string, isRepetition: boolean) => string;
    readonly received: (to: string, type: string, from: string) => string;
    readonly logged: (node: NodeId) => string;
    readonly noticed: (node: NodeId) => string;
    readonly asks: (client: NodeId, server: string) => string;
    readonly started: (node: NodeId, isRestart: boolean) => EventText;
    readonly crashed: (node: NodeId) => EventText;
    readonly paused: (node: NodeId) => EventText;
    readonly resumed: (node: NodeId) => EventText;
  };
  readonly workloadTab: string;
  readonly programs: {
    readonly tab: string;
    readonly processes: Texts<'title' | 'up' | 'paused' | 'down' | 'unborn'> & {
      readonly columns: readonly string[];
      readonly ended: (how: string) => string;
    };
    readonly state: Texts<'program' | 'absent'> & {
      readonly title: (shown: number, fields: number) => string;
      readonly changed: (value: string, before: string) => string;
    };
    readonly output: Texts<'title' | 'empty'> & {
      readonly of: (node: NodeId) => string;
      readonly notices: {
        readonly [kind in Notice | 'unknown-destination' | 'crash' | 'restart']: (text: string) => string;
      };
    };
  };
}
