/** Names servers after their log files: `n1/etcd.log` and `n1.log` both belong to `n1`. */
import type { TraceNote } from '#checks/traces/trace-note.ts';

const EXTENSION = /(?:-Log\.txt|\.(?:log|out|err|txt|json|jsonl|ndjson))(?=\.|$)/gi;
/** What log rotation appends to a name: a number or a date. */
const ROTATION = /[.-]\d[\d._T-]{0,30}$/;

export interface HostNames {
  /** One name per path. */
  readonly hosts: readonly string[];
  readonly notes: readonly TraceNote[];
}

export function hostsOfPaths(paths: readonly string[]): HostNames {
  const unpacked = paths.map((path) => path.replace(/\.gz$/i, ''));
  const known = new Set(unpacked);
  const parts = unpacked.map((path) => {
    const current = path.replace(ROTATION, '');
    return (known.has(current) ? current : path).split(/[/\\]/).filter((part) => part !== '.');
  });
  const stems = parts.map((path) => stemOf(path.at(-1) ?? ''));
  const folders = distinctParts(parts.map((path) => path.slice(0, -1)));
  const stemsByFolder = new Map(folders.map((folder) => [folder, new Set<string>()]));
  for (const [index, folder] of folders.entries()) stemsByFolder.get(folder)!.add(stems[index]!);
  // Numbered files in one folder are different servers. Other files in one folder are different logs of one server.
  const shared = new Set(
    [...stemsByFolder].flatMap(([folder, own]) =>
      own.size > 1 && [...own].every((stem) => /\d/.test(stem)) ? [folder] : [],
    ),
  );
  const names = folders.map((folder, index) =>
    folder === '' ? stems[index]! : shared.has(folder) ? `${folder}/${stems[index]}` : folder,
  );
  const { hosts, repeated } = numberRepeats(paths, names);
  const notes: TraceNote[] = [{ kind: 'hosts-from-paths', hosts: hosts.map((host, index) => [host, paths[index]!]) }];
  return { hosts, notes: repeated === undefined ? notes : [...notes, { kind: 'same-names', name: repeated }] };
}

function stemOf(name: string): string {
  const stem = name.replace(EXTENSION, '');
  return stem === '' || stem === '-' ? 'log' : stem;
}

/** Removes the folders that all paths begin or end with: `run/n1/logs` and `run/n2/logs` become `n1` and `n2`. */
function distinctParts(paths: readonly (readonly string[])[]): readonly string[] {
  const commonLength = (lists: typeof paths): number => {
    const [first = []] = lists;
    const length = first.findIndex((part, index) => lists.some((list) => list[index] !== part));
    return length < 0 ? first.length : length;
  };
  const start = commonLength(paths);
  const reversed = paths.map((path) => path.slice(start).toReversed());
  const end = commonLength(reversed);
  return reversed.map((path) => path.slice(end).toReversed().join('/'));
}

/** A browser does not reveal the folder of a single file, so files from different servers may have the same path. */
function numberRepeats(paths: readonly string[], names: readonly string[]) {
  const totals = new Map<string, number>();
  const numbers = paths.map((path) => totals.set(path, (totals.get(path) ?? 0) + 1).get(path)!);
  const isRepeated = (path: string): boolean => totals.get(path)! > 1;
  return {
    hosts: names.map((name, index) => (isRepeated(paths[index]!) ? `${name}-${numbers[index]}` : name)),
    repeated: paths.find(isRepeated),
  };
}
