/** The page has this many lines under a headline. */
export const MOST_LINES = 2;
