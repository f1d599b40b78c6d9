/** For tests of notes: a claim stands in a note, and is left out in a run without the rule that it rests on. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId, Params } from '#model/protocol.ts';
import { expect, test } from 'vitest';

type Spoken = { readonly strings: ProtocolPlugin['strings'] };

/** What n3 says with these terms, in one line. */
export function noteText({ strings }: Spoken, note: string, params: Params, off: readonly RuleId[] = []): string {
  return Object.values(strings.en.notes[note]!(params, 'n3', off)).join(' ');
}

export type Claim<R extends RuleId> = readonly [note: string, rule: R, claim: string, params: Params];

export function testClaims<R extends RuleId>(plugin: Spoken, claims: readonly Claim<R>[]): void {
  test.each(claims)('%s, without %s', (note, rule, claim, params) => {
    expect(noteText(plugin, note, params)).toContain(claim);
    expect(noteText(plugin, note, params, [rule])).not.toContain(claim);
  });
}
