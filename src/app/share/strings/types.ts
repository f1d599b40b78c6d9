/** The words for load errors: one sentence each, in one line and without a full stop, so that it also fits behind a file's name. */
import type { LoadError, LoadErrorKind } from './load-error.ts';

export interface ShareStrings {
  readonly loadErrors: {
    readonly [K in LoadErrorKind]: (loadError: Extract<LoadError, { readonly kind: K }>) => string;
  };
  /** What exactly is wrong, behind a load error's colon. */
  readonly details: DetailStrings;
  /** What became of the rest: shown after a load error on the page. */
  readonly kept: {
    readonly nothing: string;
    readonly scenario: string;
    readonly upTo: (seq: number) => string;
    readonly whole: string;
  };
  /** `length`: of the link, in characters. */
  readonly size: { readonly long: (length: number) => string; readonly tooLong: (length: number) => string };
}

export interface DetailStrings {
  readonly noRun: string;
  readonly noVersion: string;
  readonly garbled: string;
  readonly notJson: (why: string) => string;
  readonly noField: (path: string) => string;
  readonly missingField: (path: string) => string;
  /** null: the whole; nothing in particular. */
  readonly wrongField: (path: string | null, received: string, expected: string | null) => string;
  readonly noScriptLine: (line: string) => string;
  readonly outOfOrder: (seq: number, before: number) => string;
  /** Virtual ms. */
  readonly backInTime: (at: number) => string;
  readonly slow: (latest: number) => string;
  readonly late: (at: number, latest: number) => string;
  readonly noSuchNode: string;
  readonly planInPlan: string;
  readonly noNode: (node: string, known: readonly string[]) => string;
  readonly notAClient: (node: string, clients: readonly string[]) => string;
  readonly forServers: (client: string, command: string, server: string) => string;
  readonly twoGroups: string;
}
