/** The windows in which layouts are tested: a desktop, a small laptop and a phone. */
export const SIZES = [
  { width: 1440, height: 900 },
  { width: 1100, height: 700 },
  { width: 390, height: 844 },
] as const;
