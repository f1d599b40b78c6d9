/** The figures of a search that are written the same way in every language. */

/** Cases are counted only up to this number. */
export const MOST_CASES = 1_000;

export const permutations = (servers: number): number =>
  Array.from({ length: servers }, (_, i) => i + 1).reduce((product, i) => product * i, 1);

export const units = {
  bytes: (bytes: number) =>
    bytes < 1e6
      ? `${Math.round(bytes / 1e3)} KB`
      : bytes < 1e9
        ? `${(bytes / 1e6).toFixed(bytes < 1e7 ? 1 : 0)} MB`
        : `${(bytes / 1e9).toFixed(1)} GB`,
  /** `ms` is simulated time. */
  hours: (ms: number) =>
    ms < 60_000
      ? `${Math.round(ms / 1000)} s`
      : ms < 3_600_000
        ? `${(ms / 60_000).toFixed(1)} min`
        : `${(ms / 3_600_000).toFixed(1)} h`,
  seconds: (seconds: number) =>
    seconds < 60 ? `${seconds.toFixed(1)} s` : `${Math.floor(seconds / 60)} min ${Math.round(seconds % 60)} s`,
};
