/** The words of the cards of common claims. A language is one more file here; a missing key is a compile error. */
import type { Topic } from '#app/claims/claim.ts';

export interface ClaimCardStrings {
  readonly title: string;
  readonly text: string;
  readonly topics: { readonly [topic in Topic]: string };
  readonly claim: string;
  readonly shows: string;
  readonly showsAt: (event: number) => string;
  readonly showed: string;
  readonly holds: string;
  readonly about: (claim: string, shows: string) => string;
  readonly open: (run: string) => string;
  readonly back: string;
  readonly close: string;
  readonly copy: string;
  readonly copied: string;
  readonly notCopied: string;
  readonly notLoaded: string;
  readonly unknown: (name: string) => string;
}
