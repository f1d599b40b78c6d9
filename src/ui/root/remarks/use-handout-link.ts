import { useEffect, useState } from 'react';
import type { Handout } from '#app/play/handout.ts';
import type { Link } from '#app/share/codec.ts';
import { linkToHandout } from '#app/share/handout-link.ts';

/** Compressing a long handout at every keystroke would slow down typing. */
const TYPING_PAUSE_MS = 200;

/** The readers' link, which follows the text. It is null until the first one is ready. */
export function useHandoutLink({ title, runs }: Handout): Link | null {
  const [link, setLink] = useState<Link | null>(null);
  useEffect(() => {
    let isWanted = true;
    const make = (): void => void linkToHandout({ title, runs }).then((made) => isWanted && setLink(made));
    const timer = setTimeout(make, TYPING_PAUSE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [title, runs]);
  return link;
}
