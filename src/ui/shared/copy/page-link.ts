/** How a page tells the header what Copy link should copy. By default, that is the page's address. */
import { useEffect } from 'react';
import type { Lab } from '#app/lab.ts';
import { splitLanguage } from '#app/site/address/link-language.ts';
import { useLab } from '#ui/shared/use-lab.ts';

/** Returns the fragment of a link, including its `#`. */
type CreateFragment = () => string | Promise<string>;

const offers = new WeakMap<Lab, CreateFragment>();

/** Offers a link while the component is mounted. Only one component of a page may offer one at a time. */
export function usePageLink(createFragment: CreateFragment | null): void {
  const lab = useLab();
  useEffect(() => {
    if (createFragment === null) return undefined;
    offers.set(lab, createFragment);
    return () => void offers.delete(lab);
  }, [lab, createFragment]);
}

export async function linkToPage(lab: Lab): Promise<string> {
  return offers.get(lab)?.() ?? splitLanguage(location.hash).rest;
}
