/** WebKit shows a file chooser only during a click, so the code that reads the files is loaded afterwards. */
import type { Lab } from '#app/lab.ts';

/** Lets the user choose files. There is no filter, because logs have all kinds of names, such as `syslog` or `etcd.log.1`. */
export function openFile(lab: Lab): void {
  choose(lab, 'multiple');
}

/** Lets the user choose a folder of logs. */
export function openFolder(lab: Lab): void {
  choose(lab, 'webkitdirectory');
}

function choose(lab: Lab, mode: 'multiple' | 'webkitdirectory'): void {
  const input = document.createElement('input');
  input.type = 'file';
  input[mode] = true;
  input.addEventListener(
    'change',
    () => void import('./files.ts').then(({ openFiles }) => openFiles(lab, [...input.files!])),
  );
  input.click();
}
