/** The table of the Rules page. It is large, so code that is part of the first load must not import it. */
import type { KnownViolation } from './violation.ts';
import rows from './violations.json' with { type: 'json' };

/** `npm run rules` writes the JSON file. A rule has no row if no violation is known for it. */
export const VIOLATIONS = rows as readonly KnownViolation[];
