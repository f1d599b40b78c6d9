/** The words of the app layer: what is said of branches and problems. `ui` has its own string table for what it draws. */
import type { Fallback } from '#hosts/nodes/open-host.ts';
import type { NODE_THREW } from '#checks/fuzz/run.ts';
import type { PROMISES } from '#checks/properties.ts';

export interface AppStrings {
  /** A packet of the kernel's own: the news that a connection is lost. */
  readonly reset: { readonly type: string; readonly label: string };
  /** What fits behind a colon, as a sentence of its own. */
  readonly sentence: (text: string) => string;
  readonly moved: (what: string, at: number) => string;
  /** What no plugin has a property of its own for, and searches find all the same. */
  readonly commonProperties: {
    readonly [property in CommonProperty]: { readonly title: string; readonly violation: string };
  };
  readonly problems: {
    readonly host: string;
    readonly hostDetail: (why: string) => string;
    readonly hostWhy: { readonly [why in Fallback['why']]: string };
    readonly choice: (what: string) => string;
    readonly noStop: string;
    readonly noStopDetail: (events: number) => string;
    readonly limit: string;
    readonly limitDetail: (moments: number) => string;
    readonly code: string;
    readonly plugin: string;
    readonly link: string;
    readonly file: string;
    /** In one line and without a full stop. */
    readonly tooLarge: (megabytes: number) => string;
    readonly notText: (line: number) => string;
  };
}

export type CommonProperty = (typeof PROMISES)[keyof typeof PROMISES] | typeof NODE_THREW;
