/** Turns what the user dropped or chose, including folders, into a list of files. */
import { readUnpacked } from '#app/site/files/compression.ts';
import { lenientTextOfFile } from '#app/site/files/file-text.ts';
import { comparePaths, type ChosenFile } from '#app/site/files/log-files.ts';

function chosenFile(file: File, pathInFolder = file.webkitRelativePath): ChosenFile {
  return {
    path: pathInFolder === '' ? file.name : pathInFolder,
    isInFolder: pathInFolder !== '',
    text: async () => lenientTextOfFile(await readUnpacked(file)),
  };
}

/** `entries[i]` belongs to `files[i]`. It is null if the browser gave no entry. */
export async function expandFolders(
  files: readonly File[],
  entries: readonly (FileSystemEntry | null)[],
): Promise<readonly ChosenFile[]> {
  const lists = await Promise.all(
    files.map(async (file, index) =>
      entries[index]?.isDirectory === true ? filesIn(entries[index]) : [chosenFile(file)],
    ),
  );
  return lists.flat().toSorted((a, b) => comparePaths(a.path, b.path));
}

async function filesIn(entry: FileSystemEntry): Promise<readonly ChosenFile[]> {
  if (entry.name.startsWith('.')) return [];
  if (!entry.isDirectory) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [chosenFile(file, entry.fullPath.slice(1))];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const lists: (readonly ChosenFile[])[] = [];
  // A reader returns the entries in batches, and an empty batch at the end.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return lists.flat();
    for (const child of batch) lists.push(await filesIn(child));
  }
}
