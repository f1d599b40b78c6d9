/** The words of placements: schemes, their settings, the steps of a lookup, and what is wrong with members, settings or keys. */
import type { Params } from '#model/protocol.ts';

export interface SchemeStrings {
  /** 'Jump hash'. */
  readonly name: string;
  /** How it works, one sentence. */
  readonly text: string;
  /** What it promises, and what it does not. */
  readonly promises: string;
  readonly lacks: string;
}

export interface PlacementStrings {
  /** By a scheme's id. */
  readonly schemes: { readonly [scheme: string]: SchemeStrings };
  /** By a setting's key: of the same name it means the same in all schemes. */
  readonly settings: { readonly [key: string]: { readonly title: string; readonly text: string } };
  /** What settings may be; hash functions are called the same in every language. */
  readonly values: { readonly [value: string]: string };
  /** By a step's name, or 'SCHEME STEP' where one scheme means something else by it. */
  readonly steps: { readonly [step: string]: (params: Params) => string };
  /** By a PlacementError's id: one line, without a full stop. */
  readonly errors: { readonly [id: string]: (params: Params) => string };
}
