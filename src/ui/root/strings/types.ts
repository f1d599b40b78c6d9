/** The words of the shell. A language is one more file here; a missing key is a compile error. */
import type { CommandId } from '#ui/root/commands/time-commands.ts';

export interface ShellStrings {
  readonly nodes: (protocol: string, servers: number) => string;
  /** The same, behind the protocol's name. */
  readonly size: (servers: number) => string;
  readonly lockServices: string;
  readonly protocol: string;
  readonly protocols: string;
  readonly search: string;
  /** While a search goes on. */
  readonly searches: string;
  readonly servers: string;
  readonly serversOf: (servers: number) => string;
  readonly scenario: string;
  readonly ownScenario: string;
  readonly breaks: string;
  readonly transport: string;
  readonly speed: string;
  readonly speedOf: (speed: number) => string;
  readonly position: (event: number, of: number) => string;
  readonly share: string;
  readonly compare: string;
  readonly more: string;
  readonly branches: string;
  readonly rename: string;
  readonly stage: string;
  readonly panels: string;
  readonly timeline: string;
  readonly resizeAcross: string;
  readonly resizeDown: string;
  readonly goOn: string;
  readonly loading: (percent: number) => string;
  readonly inPlace: string;
  readonly inPlaceWhy: (reason: string) => string;
  readonly workers: (living: number) => string;
  readonly dropHere: string;
  readonly language: string;
  readonly theme: string;
  readonly themes: { readonly system: string; readonly light: string; readonly dark: string };
  readonly motion: string;
  readonly motions: { readonly system: string; readonly reduced: string; readonly full: string };
  readonly toggles: {
    readonly guides: string;
    readonly keys: string;
    readonly skipQuiet: string;
    readonly foldHeartbeats: string;
    readonly stopAtViolation: string;
  };
  /** The names of keys that are not letters. */
  readonly keyNames: { readonly [key: string]: string };
  readonly commands: { readonly [id in CommandId]: string };
  readonly stuck: string;
}
