/** What the random user sees. These functions run in the page, so they use nothing from outside their bodies. */

export interface Control {
  readonly x: number;
  readonly y: number;
  readonly name: string;
  /** The user first picks a group, so that a large table does not get most of the clicks. */
  readonly group: string;
  readonly isField: boolean;
}

/** The enabled controls that a pointer can reach, except those that leave the run screen or write a file. */
export function findControls(): readonly Control[] {
  const roles = '[role=button], [role^=menuitem], [role=option], [role=tab], [role=gridcell], [role=slider]';
  return [...document.querySelectorAll(`button, summary, input, [data-subject], ${roles}`)].flatMap((element) => {
    if (element.closest(':disabled, [aria-disabled=true], [type=file], a[href], header:has(nav)') !== null) return [];
    const box = ((element.matches('g') && element.querySelector('circle, rect')) || element).getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    if (box.width === 0 || !element.contains(document.elementFromPoint(x, y))) return [];
    const name = (element.ariaLabel || element.textContent || element.tagName).trim().slice(0, 60);
    if (/attach|program|download|save|export|open a file|中文/i.test(name)) return [];
    let group = element.closest('section[aria-label], [role=group][aria-label]:not(svg, g)')?.ariaLabel ?? 'other';
    if (element.matches('[data-key^="node "]')) group = 'node';
    if (element.closest('[role=menu], [role=listbox], [role=dialog], [aria-label=Selected]') !== null) group = 'popup';
    if (element.hasAttribute('data-next')) group = 'next';
    return [{ x, y, name, group, isField: element.matches('input:not([type=checkbox], [type=radio], [type=range])') }];
  });
}

export interface Sight {
  /** The event and the sentence, which a reload must keep. */
  readonly position: string;
  readonly narration: string;
  readonly isOnOtherPage: boolean;
  readonly isEditing: boolean;
  readonly fault: string | null;
}

/** Pauses the run and waits until the page is at rest. */
export async function look(): Promise<Sight> {
  const root = document.documentElement;
  do {
    await new Promise((resolve) => setTimeout(resolve, 80));
    window.lab.pause();
    await window.lab.screen.queue(async () => {});
    await new Promise(requestAnimationFrame);
  } while (root.hasAttribute('data-loading'));
  const { problem, page, cursor } = window.lab.store.getState();
  // The Code drawer's listing may rightly say `undefined` or `Infinity`.
  let text = document.body.innerText;
  for (const { innerText: line } of document.querySelectorAll<HTMLElement>('code[translate=no]'))
    if (/undefined|Infinity/.test(line)) text = text.replace(line, '');
  const faults = [
    // A refused action is the lab's answer to the user, not a fault.
    problem !== null && problem.kind !== 'choice' && `${problem.title}: ${problem.detail}`,
    /.{0,40}(\bundefined\b|\bNaN\b|\[object |\bInfinity\b).{0,40}/.exec(text)?.[0],
    root.scrollWidth > innerWidth + 1 && 'The page scrolls sideways.',
  ];
  return {
    position: `${cursor}: ${document.querySelector('main [data-line=say]')?.textContent}`,
    narration: document.querySelector('[data-part=round]')?.textContent ?? '',
    isOnOtherPage: page !== null,
    isEditing: document.querySelector('[data-part=start-editor]') !== null,
    fault: faults.find((fault) => typeof fault === 'string') ?? null,
  };
}
