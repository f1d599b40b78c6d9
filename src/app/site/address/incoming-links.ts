/** The part of link repair that every visit loads. The rest is in `repair-address.ts`. */
const loadRepair = () => import('./repair-address.ts');

/** Call this before anything reads the address. An intact address does not wait for a download. */
export async function repairFirstAddress(): Promise<void> {
  if (/[^\w#/?&=.,-]|[_?&.,]$|=3D/.test(location.hash)) (await loadRepair()).repairAddress();
}

/** Opens a link that is pasted anywhere except into a text field or a dialog. */
export function followPastedLinks(): void {
  window.addEventListener('paste', ({ target, clipboardData }) => {
    const owners = 'textarea, input:not([type=range], [type=checkbox], [type=radio]), [contenteditable], [role=dialog]';
    if (target instanceof Element && target.closest(owners) !== null) return;
    const text = clipboardData?.getData('text') ?? '';
    void loadRepair().then(({ openPastedLink }) => openPastedLink(text));
  });
}
