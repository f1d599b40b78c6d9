/** For tests of notes: a claim stands in a note, and is left out in a run without the rule that it rests on. */
import type { Exhibit } from '#model/plugin.ts';
import type { RuleId, Terms } from '#model/protocol.ts';
import { expect, test } from 'vitest';

type Spoken = { readonly words: Exhibit['words'] };

/** What n3 says with these terms, in one line. */
export function noteText({ words }: Spoken, note: string, terms: Terms, off: readonly RuleId[] = []): string {
  return Object.values(words.en.notes[note]!(terms, 'n3', off)).join(' ');
}

export type Claim<R extends RuleId> = readonly [note: string, rule: R, claim: string, terms: Terms];

export function testClaims<R extends RuleId>(exhibit: Spoken, claims: readonly Claim<R>[]): void {
  test.each(claims)('%s, without %s', (note, rule, claim, terms) => {
    expect(noteText(exhibit, note, terms)).toContain(claim);
    expect(noteText(exhibit, note, terms, [rule])).not.toContain(claim);
  });
}
