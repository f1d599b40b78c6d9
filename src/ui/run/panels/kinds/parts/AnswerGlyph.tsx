/** The glyphs for acceptors' responses to a ballot, used by the ladder and the grid. */
import type { GridCell } from '#model/panels/panels.ts';
import { Sample } from './PanelLegend.tsx';

/**
 * A 12 px glyph centred on the origin: hollow for promised, filled for accepted, struck through for rejected, dots for
 * no reply.
 */
export function AnswerGlyph({ kind }: { readonly kind: GridCell['state'] }) {
  switch (kind) {
    case 'promised':
      return (
        <>
          <circle r={4.6} fill="var(--surface)" stroke="currentColor" strokeWidth={2} />
          <path d="M0 -4.600A4.600 4.600 0 0 0 0 4.600Z" fill="currentColor" />
        </>
      );
    case 'accepted':
      return (
        <>
          <circle r={5.6} fill="currentColor" />
          <path
            d="M-2.600 .200L-.700 2.100L2.800 -1.900"
            fill="none"
            stroke="var(--epoch-ink)"
            strokeWidth={1.7}
            strokeLinecap="round"
            strokeLinejoin="round"
          />
        </>
      );
    case 'refused':
      return (
        <>
          <circle r={4.8} fill="var(--surface)" stroke="var(--bad)" strokeWidth={1.6} />
          <path
            d="M-2.200 -2.200L2.200 2.200M2.200 -2.200L-2.200 2.200"
            stroke="var(--bad)"
            strokeWidth={1.7}
            strokeLinecap="round"
          />
        </>
      );
    case 'silent':
      return <circle r={4.6} fill="none" stroke="var(--ink-faint)" strokeWidth={1.4} strokeDasharray="1.5 2" />;
  }
}

/** The glyphs as legend samples. */
export const ANSWERS: { readonly [state in GridCell['state']]: React.ReactNode } = {
  promised: <Answer state="promised" />,
  accepted: <Answer state="accepted" />,
  refused: <Answer state="refused" />,
  silent: <Answer state="silent" />,
};

function Answer({ state }: { readonly state: GridCell['state'] }) {
  return (
    <Sample>
      <AnswerGlyph kind={state} />
    </Sample>
  );
}
