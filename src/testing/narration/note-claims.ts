/** Tests that a note makes a claim only while the rule behind that claim is on. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RuleId, Params } from '#model/protocol.ts';
import { expect, test } from 'vitest';

type Spoken = { readonly strings: ProtocolPlugin['strings'] };

/** The text of a note recorded by n3 with these parameters, on one line. */
export function noteText({ strings }: Spoken, note: string, params: Params, off: readonly RuleId[] = []): string {
  return Object.values(strings.en.notes[note]!(params, 'n3', off)).join(' ');
}

export type NoteClaim<R extends RuleId> = readonly [note: string, rule: R, claim: string, params: Params];

export function testClaims<R extends RuleId>(plugin: Spoken, claims: readonly NoteClaim<R>[]): void {
  test.each(claims)('%s, without %s', (note, rule, claim, params) => {
    expect(noteText(plugin, note, params)).toContain(claim);
    expect(noteText(plugin, note, params, [rule])).not.toContain(claim);
  });
}
