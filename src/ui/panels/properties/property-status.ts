/** How every law stands at the moment on screen: what the tab of laws and the strip both show. */
import type { Law } from '#model/plugin.ts';
import type { Now, Verdict } from '#ui/panels/now.ts';

export interface LawStatus {
  readonly law: Law;
  /** broken: an `always` law no longer holds; excused: see `Law.excused`; sighted and unseen: a `sometimes` law. */
  readonly state: 'holds' | 'excused' | 'broken' | 'sighted' | 'unseen';
  /** Where it was broken or seen, up to the moment on screen. */
  readonly verdict: Verdict | null;
}

export function lawStatuses({ branch, judged }: Now): readonly LawStatus[] {
  return branch.exhibit.laws.map((law): LawStatus => {
    const always = law.kind === 'always';
    const verdict = (always ? judged.broken : judged.sighted).find((known) => known.law === law.name) ?? null;
    const kept = law.excused?.(judged.observed) === true ? 'excused' : 'holds';
    const state = always ? (verdict === null ? kept : 'broken') : verdict === null ? 'unseen' : 'sighted';
    return { law, state, verdict };
  });
}
