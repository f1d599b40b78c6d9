/** The glyphs for single events on a lane and for the decision. */
import type { LaneMark } from '#model/panels/panels.ts';

/** The glyph is centred on the origin and about 12 px wide. */
export function LaneGlyph({ kind }: { readonly kind: LaneMark['kind'] }) {
  switch (kind) {
    case 'forced':
      return <rect x={-4.5} y={-4.5} width={9} height={9} rx={1} fill="var(--ink)" />;
    case 'unforced':
      return (
        <rect x={-4} y={-4} width={8} height={8} rx={1} fill="var(--surface)" stroke="var(--ink)" strokeWidth={1.6} />
      );
    case 'lost':
      return (
        <>
          <rect
            x={-4}
            y={-4}
            width={8}
            height={8}
            rx={1}
            fill="var(--surface)"
            stroke="var(--warn)"
            strokeWidth={1.2}
            strokeDasharray="2 1.600"
          />
          <path d="M-4 -4L4 4M4 -4L-4 4" stroke="var(--warn)" strokeWidth={1.8} strokeLinecap="round" />
        </>
      );
    case 'yes':
      return (
        <>
          <circle r={5} fill="var(--epoch-0)" />
          <path
            d="M-2.400 .200L-.600 1.900L2.500 -1.700"
            fill="none"
            stroke="var(--surface)"
            strokeWidth={1.6}
            strokeLinecap="round"
            strokeLinejoin="round"
          />
        </>
      );
    case 'no':
      return (
        <>
          <circle r={5} fill="var(--ink-soft)" />
          <path d="M-2 -2L2 2M2 -2L-2 2" stroke="var(--surface)" strokeWidth={1.6} strokeLinecap="round" />
        </>
      );
    case 'readOnly':
      return (
        <>
          <circle r={4.6} fill="var(--surface)" stroke="var(--ink-soft)" strokeWidth={1.6} />
          <path d="M-2.200 0H2.200" stroke="var(--ink-soft)" strokeWidth={1.6} strokeLinecap="round" />
        </>
      );
    case 'heuristic':
      return <path d="M0 -6L6 0L0 6L-6 0Z" fill="var(--warn-soft)" stroke="var(--warn)" strokeWidth={1.6} />;
    case 'damage':
      return (
        <>
          <path d="M0 -6.500L7 5.500H-7Z" fill="var(--bad)" />
          <path d="M0 -2.600V1.400M0 3.300V3.700" stroke="var(--surface)" strokeWidth={1.6} strokeLinecap="round" />
        </>
      );
  }
}

/** The glyph for the line that marks the decision. */
export function DecisionGlyph() {
  return <path d="M0 -7V7M-4 -7H4L0 -2.500Z" fill="var(--ink)" stroke="var(--ink)" strokeWidth={2} />;
}
