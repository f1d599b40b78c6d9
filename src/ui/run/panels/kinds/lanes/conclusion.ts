/** The headline and the sentences below the lanes of a transaction. */
import { withLabel } from '#base/prose.ts';
import type { Conclusion, LanesPanel, Span } from '#model/panels/panels.ts';

type Standing = 'split' | 'blocked' | 'open' | 'commit' | 'abort';

/** Unless the picture is `detailed`, only the first statement and those about damage are included, without sources. */
export function conclusionOf(
  {
    lanes,
    blocked = false,
    decision,
    lines,
    identity,
  }: Pick<LanesPanel, 'identity' | 'lanes' | 'blocked' | 'decision' | 'lines'>,
  detailed: boolean,
  headlines: { readonly [standing in Standing]: string },
): Conclusion {
  const ends = lanes.map(({ spans }) => spans.findLast(({ kind }) => kind !== 'down')?.kind);
  const has = (kind: Span['kind']): boolean => ends.includes(kind);
  // A presumed outcome has no bar in the coordinator's lane.
  const isSplit =
    (has('committed') || decision?.outcome === 'commit') && (has('aborted') || decision?.outcome === 'abort');
  const standing = isSplit ? 'split' : blocked ? 'blocked' : (decision?.outcome ?? 'open');
  return {
    mood: standing === 'split' ? 'bad' : standing === 'blocked' ? 'warn' : 'plain',
    headline: identity ? withLabel(identity.name, headlines[standing]) : headlines[standing],
    lines: detailed
      ? lines
      : lines
          .filter(({ mood }, index) => mood === 'bad' || (index === 0 && mood !== 'muted'))
          .map(({ node, mood, text }) => ({ node, mood, text })),
  };
}
