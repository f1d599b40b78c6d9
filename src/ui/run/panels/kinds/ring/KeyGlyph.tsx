/**
 * A 12 px glyph, centred on the origin, that shows whether a key's copies agree: a dot, half a dot, two dots, dashes or
 * a cross.
 */
import type { RingKey } from '#model/panels/panels.ts';

export function KeyGlyph({ kind }: { readonly kind: RingKey['state'] }) {
  switch (kind) {
    case 'agreed':
      return <circle r={3.8} fill="var(--ink)" />;
    case 'differs':
      return (
        <>
          <circle r={4.4} fill="var(--surface)" stroke="var(--warn)" strokeWidth={1.8} />
          <path d="M0 -4.400A4.400 4.400 0 0 0 0 4.400Z" fill="var(--warn)" />
        </>
      );
    case 'siblings':
      return (
        <>
          <circle cx={-3.2} r={3} fill="var(--ink)" stroke="var(--surface)" />
          <circle cx={3.2} r={3} fill="var(--ink)" stroke="var(--surface)" />
        </>
      );
    case 'hinted':
      return (
        <>
          <circle r={4.6} fill="var(--surface)" stroke="var(--ink)" strokeWidth={1.6} strokeDasharray="2.500 2.316" />
          <circle r={1.4} fill="var(--ink)" />
        </>
      );
    case 'lost':
      return <path d="M-4 -4L4 4M4 -4L-4 4" fill="none" stroke="var(--bad)" strokeWidth={2.4} strokeLinecap="round" />;
  }
}
